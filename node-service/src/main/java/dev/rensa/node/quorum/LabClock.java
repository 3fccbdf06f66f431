package dev.rensa.node.quorum;

import dev.rensa.node.chain.AdjustedClock;
import dev.rensa.node.chain.ChainView;
import dev.rensa.node.chain.storage.ChainStorage;
import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.protocol.api.ClockRequest;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import java.nio.charset.StandardCharsets;

/**
 * Moves the ledger clock of a node with a lab forward. Validators tell their peers how far they have moved, so one call
 * moves the whole network. Separate calls could split the validators into groups that refuse each other's blocks.
 * Writer thread only.
 */
public final class LabClock {

    private static final byte[] KEY = "lab-clock".getBytes(StandardCharsets.US_ASCII);

    /** Messages can be lost. */
    private static final long REPEAT_MILLIS = 1_000;

    /** A move asks for no more blocks than these, in case the other validators have no lab. */
    private static final int MAX_BLOCKS = 3;

    private final ChainView chain;
    private final ChainStorage storage;
    private final AdjustedClock clock;
    private final QuorumPeers peers;

    private long dueMillis;
    private long dueBelowHeight;
    private long nextRepetitionMillis = Long.MIN_VALUE;

    LabClock(ChainView chain, ChainStorage storage, AdjustedClock clock, QuorumPeers peers) {
        this.chain = chain;
        this.storage = storage;
        this.clock = clock;
        this.peers = peers;
        byte[] stored = storage.get(Column.META, KEY);
        clock.setLabAhead(stored == null ? 0 : ByteReader.decodeAll(stored, ByteReader::readU63));
    }

    /** Moves the clock to this time. It never moves back. */
    public void moveTo(long timeMillis) {
        moveAhead(timeMillis - clock.realMillis());
    }

    /** Moves the clock so far ahead of the real time, unless it is there already. */
    void moveAhead(long aheadMillis) {
        if (aheadMillis <= clock.labAheadMillis() || aheadMillis > ClockRequest.LATEST_MILLIS) {
            return;
        }
        storage.commit(new StorageBatch()
                .put(
                        Column.META,
                        KEY,
                        new ByteWriter(Long.BYTES).writeU63(aheadMillis).toBytes()));
        storage.sync();
        clock.setLabAhead(aheadMillis);
        dueMillis = clock.millis();
        dueBelowHeight = chain.head().height() + MAX_BLOCKS;
        tellPeers();
    }

    /** Whether no block shows the last move yet. */
    boolean isBlockDue() {
        return chain.head().height() < dueBelowHeight && chain.head().header().timestampMillis() < dueMillis;
    }

    /**
     * To be called every few milliseconds.
     *
     * @param nowMillis monotonic time
     * @param isClockConfirmed whether the clocks of a quorum agree with this one. A wrong clock would otherwise pass for a move
     */
    void tick(long nowMillis, boolean isClockConfirmed) {
        // After a restore, only the blocks know of a move.
        BlockHeader head = chain.head().header();
        if (isClockConfirmed
                && head.height() > 0
                && head.version() >= RulesVersion.ASSETS
                && head.timestampMillis() - clock.millis() > 2 * AdjustedClock.WINDOW_MILLIS) {
            moveTo(head.timestampMillis());
        }
        if (clock.labAheadMillis() > 0 && nowMillis >= nextRepetitionMillis) {
            nextRepetitionMillis = nowMillis + REPEAT_MILLIS;
            tellPeers();
        }
    }

    private void tellPeers() {
        peers.sendToAll(new QuorumMessage.LabTime(clock.labAheadMillis()));
    }
}
