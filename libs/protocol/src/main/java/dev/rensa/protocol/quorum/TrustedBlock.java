package dev.rensa.protocol.quorum;

import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A block that the operator knows to be final. The keys of former validators can sign another chain from block 0, but
 * not one that contains this block.
 *
 * <p>A ledger that was restored up to this block continues far above the slots of the lost history
 * (docs/internals/protocol.md §11, "Restoring a ledger"). So no validator signs twice for a slot, and no lost vote or
 * certificate counts again.
 *
 * @param slot the ledger continues after this slot; 0 if it was not restored at this block
 */
public record TrustedBlock(long height, BlockHash hash, long slot) {

    /** The slot of a restore is its time in microseconds. No network decides slots that fast. */
    private static final long SLOTS_PER_SECOND = 1_000_000;

    /** More than a block takes on average, even if the most validators fail in their turns. */
    private static final long SLOTS_PER_BLOCK = 100;

    /** How far the clock of the restoring machine may be ahead of a node's. */
    private static final Duration CLOCK_TOLERANCE = Duration.ofHours(1);

    private static final Pattern FORM = Pattern.compile("([0-9]{1,18}):([0-9a-fA-F]{64})(?::([0-9]{1,18}))?");

    public TrustedBlock(long height, BlockHash hash) {
        this(height, hash, 0);
    }

    /** The last block of a backup that is restored at this time. */
    public static TrustedBlock restoredAt(BlockHeader last, Instant now) {
        return new TrustedBlock(last.height(), last.hash(), now.getEpochSecond() * SLOTS_PER_SECOND);
    }

    /** The restore that lies between a block and the next one, if their slots show one. */
    public static Optional<TrustedBlock> restoreBetween(BlockHeader parent, BlockHeader next) {
        long slot = (Proposal.of(next).slot() - 1) / SLOTS_PER_SECOND * SLOTS_PER_SECOND;
        return parent.height() > 0 && isRestoreBetween(Proposal.of(parent).slot(), slot)
                ? Optional.of(new TrustedBlock(parent.height(), parent.hash(), slot))
                : Optional.empty();
    }

    /** When the ledger was restored; 1970 if it was not. */
    public Instant restoreTime() {
        return Instant.ofEpochSecond(slot / SLOTS_PER_SECOND);
    }

    /** Whether the restore cannot have happened yet. */
    public boolean liesInFuture(Instant now) {
        return restoreTime().isAfter(now.plus(CLOCK_TOLERANCE));
    }

    /**
     * Whether only a restore can lie between two slots that have no final block between them. A busy network counts so
     * many slots in hours, but it would need days to skip them.
     */
    public static boolean isRestoreBetween(long earlierSlot, long laterSlot) {
        return laterSlot - earlierSlot >= SLOTS_PER_SECOND / 2;
    }

    /** The same for slots that have so many final blocks between them. A negative number counts as none. */
    public static boolean isRestoreBetween(long earlierSlot, long laterSlot, long blocks) {
        long counted = Math.clamp(blocks, 0, laterSlot / SLOTS_PER_BLOCK) * SLOTS_PER_BLOCK;
        return isRestoreBetween(earlierSlot, laterSlot - counted);
    }

    /** Reads {@code HEIGHT:HASH} or {@code HEIGHT:HASH:SLOT}; empty for any other text. */
    public static Optional<TrustedBlock> parse(String text) {
        Matcher parts = FORM.matcher(text);
        return parts.matches()
                ? Optional.of(new TrustedBlock(
                        Long.parseLong(parts.group(1)),
                        BlockHash.fromHex(parts.group(2).toLowerCase(Locale.ROOT)),
                        parts.group(3) == null ? 0 : Long.parseLong(parts.group(3))))
                : Optional.empty();
    }

    /** Whether a block cannot be on the same chain. */
    public boolean excludes(long otherHeight, BlockHash otherHash) {
        return otherHeight == height && !otherHash.equals(hash);
    }

    /** Whether a block belongs to the history that the restore has given up. */
    public boolean abandons(BlockHeader header) {
        return header.height() > height && Proposal.of(header).slot() <= slot;
    }

    /** The text that {@link #parse} reads. */
    @Override
    public String toString() {
        return height + ":" + hash.toHex() + (slot == 0 ? "" : ":" + slot);
    }
}
