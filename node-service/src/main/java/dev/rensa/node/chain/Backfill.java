package dev.rensa.node.chain;

import dev.rensa.node.chain.asset.Redemptions;
import dev.rensa.node.chain.block.BlockState;
import dev.rensa.node.chain.block.CheckedBlock;
import dev.rensa.node.chain.block.PreparedBlock;
import dev.rensa.node.chain.storage.ChainStorage;
import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.HeaderRecord;
import dev.rensa.node.chain.storage.Records;
import dev.rensa.node.chain.storage.StagedRows;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.node.chain.storage.StorageReader;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.transaction.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Gives a chain that began at a checkpoint the blocks before it: first the headers, then the bodies, both from the newest
 * down. Hashes prove them, so they are not applied. They stay hidden until block 1 is stored, and then the chain has no
 * base any more. Writer thread only, except for {@link #pack} and {@link #check}.
 */
public final class Backfill {

    private static final byte[] PROGRESS_KEY = {'f', 'i', 'l', 'l'};

    /** The first page also has so many known headers, so that no long stretch at the base lacks a certificate. */
    private static final int OVERLAP = 32;

    /** A page of bodies takes a few milliseconds to store. It ends after so many blocks or bytes. */
    private static final int PAGE_BODIES = 256;

    private static final int PAGE_BYTES = 128 << 10;

    private final Chain chain;
    private final ChainStorage storage;

    /** A request for the headers or the bodies from a height down. */
    public record Page(long top, boolean hasBodies) {}

    /**
     * How far it has come.
     *
     * @param imported the height of the imported state
     * @param lowest that of the oldest header when it began
     * @param header the highest one that is missing, or 0
     * @param body the highest one that is missing; 0 if it was given up
     */
    private record Progress(long imported, long lowest, long header, long body) {

        static Optional<Progress> of(StorageReader storage) {
            return Optional.ofNullable(storage.get(Column.META, PROGRESS_KEY))
                    .map(bytes -> Records.decode(
                            bytes, r -> new Progress(r.readU63(), r.readU63(), r.readU63(), r.readU63())));
        }

        void stage(StorageBatch batch) {
            ByteWriter writer =
                    new ByteWriter(4 * Long.BYTES).writeU63(imported).writeU63(lowest);
            batch.put(
                    Column.META,
                    PROGRESS_KEY,
                    writer.writeU63(header).writeU63(body).toBytes());
        }

        Page page() {
            return header > 0 ? new Page(header, false) : new Page(body, true);
        }
    }

    Backfill(Chain chain, ChainStorage storage) {
        this.chain = chain;
        this.storage = storage;
    }

    /** Whether the sums that follow from blocks may include some below the base. */
    static boolean hasBegun(StorageReader storage) {
        return Progress.of(storage).isPresent();
    }

    /**
     * Ends the work if the base has moved since it began, and returns whether it did. It never begins again for the same
     * state, because blocks would be added to the sums twice.
     */
    static boolean stageEndIfOutdated(StorageReader storage, long lowest, StorageBatch batch) {
        Optional<Progress> outdated = Progress.of(storage).filter(it -> it.body() > 0 && it.lowest() != lowest);
        outdated.ifPresent(it -> new Progress(it.imported(), it.lowest(), 0, 0).stage(batch));
        return outdated.isPresent();
    }

    /** What is needed next; empty if nothing is, or not now. A chain never fetches blocks that it has deleted. */
    public Optional<Page> next() {
        return progress().map(Progress::page);
    }

    private Optional<Progress> progress() {
        long lowest = chain.lowestHeight();
        long imported = lowest == 0 ? 0 : AuditBase.importedHeight(storage);
        if (lowest == 0 || imported < lowest || !chain.history().isSwept()) {
            return Optional.empty();
        }
        Optional<Progress> stored = Progress.of(storage);
        if (stored.isPresent()
                && (stored.get().imported() == imported || stored.get().body() > 0)) {
            return stored.filter(it -> it.body() > 0 && it.lowest() == lowest && it.imported() == imported);
        }
        // The state roots of old checkpoints are taken from the headers one interval later.
        long ready = imported + chain.genesis().checkpointInterval();
        return Optional.of(new Progress(imported, lowest, Math.min(ready, lowest + OVERLAP), imported))
                .filter(_ -> chain.head().height() >= ready);
    }

    /** A page for a peer; no bytes if this node lacks it. */
    public byte[] pack(Page page) {
        if (!page.hasBodies()) {
            return chain.baseRules()
                    .flatMap(rules -> rules.packOldHeaders(chain, page.top()))
                    .orElse(new byte[0]);
        }
        ByteWriter bodies = new ByteWriter(PAGE_BYTES);
        long end = Math.max(chain.baseHeight(), page.top() - PAGE_BODIES);
        for (long height = page.top(); height > end && bodies.length() < PAGE_BYTES; height--) {
            Optional<byte[]> body = chain.canonicalHash(height).flatMap(chain::storedBody);
            if (body.isEmpty()) {
                break;
            }
            bodies.writeBytes(body.get());
        }
        return bodies.toBytes();
    }

    /**
     * Checks a peer's page.
     *
     * @return what stores it on the writer thread if it is still needed; empty if it belongs to another history
     * @throws MalformedException if it is malformed or forged
     */
    public Optional<Runnable> check(Page page, byte[] bytes) {
        if (page.hasBodies()) {
            return readBodies(page.top(), bytes).map(blocks -> () -> store(page, at -> storeBodies(at, blocks)));
        }
        // The child of the first header is stored, unless that header was known before.
        Optional<BlockHash> top = stored(page.top() + 1)
                .map(HeaderRecord::parent)
                .or(() -> stored(page.top()).map(HeaderRecord::hash));
        return top.flatMap(hash -> chain.baseRules().orElseThrow().verifyOldHeaders(bytes, hash))
                .map(headers -> () -> store(page, at -> storeHeaders(at, headers)));
    }

    private Optional<List<CheckedBlock>> readBodies(long top, byte[] bytes) {
        List<CheckedBlock> blocks = new ArrayList<>();
        ByteReader reader = new ByteReader(bytes);
        while (reader.remaining() > 0 && blocks.size() < Math.min(top, PAGE_BODIES)) {
            List<Transaction> transactions = Block.readBody(reader);
            Optional<PreparedBlock> prepared =
                    stored(top - blocks.size()).map(record -> chain.prepare(new Block(record.header(), transactions)));
            if (prepared.isEmpty() || !(prepared.get() instanceof PreparedBlock.Valid(CheckedBlock checked))) {
                return Optional.empty();
            }
            blocks.add(checked);
            if (reader.position() >= PAGE_BYTES) {
                break;
            }
        }
        return Optional.of(blocks).filter(it -> !it.isEmpty());
    }

    private void store(Page page, Consumer<Progress> storing) {
        progress()
                .filter(at -> at.page().equals(page))
                .ifPresent(at -> chain.guard.writing(() -> {
                    storing.accept(at);
                    return at;
                }));
    }

    private void storeHeaders(Progress at, BaseRules.OldHeaders page) {
        StorageBatch batch = page.proofs();
        for (BlockHeader header : page.headers()) {
            if (header.height() < at.lowest()) {
                HeaderRecord record = HeaderRecord.unlinked(header);
                byte[] hash = record.hash().toBytes();
                batch.put(Column.HEADERS, hash, Records.encode(record))
                        .put(Column.CANONICAL, Records.height(header.height()), hash);
            }
        }
        new Progress(at.imported(), at.lowest(), page.headers().getLast().height() - 1, at.body()).stage(batch);
        storage.commit(batch);
    }

    private void storeBodies(Progress at, List<CheckedBlock> blocks) {
        HeaderUpdate update = chain.headers.update();
        // The sums are read and written again for each block, so each must see those of the one before.
        StagedRows rows = new StagedRows(storage, update.batch());
        for (CheckedBlock checked : blocks) {
            Block block = checked.block();
            update.replace(stored(block.height()).orElseThrow().with(BlockState.CONNECTED, true));
            update.batch().put(Column.BODIES, block.hash().toBytes(), checked.body());
            Ledger.stagePositions(block, update.batch());
            Redemptions.stageConnected(block, chain, rows, update.batch());
            stageStateRoot(block.header(), update.batch());
        }
        long next = at.body() - blocks.size();
        if (next > 0) {
            new Progress(at.imported(), at.lowest(), 0, next).stage(update.batch());
            chain.headers.commit(update);
        } else {
            stageStateRoot(stored(0).orElseThrow().header(), update.batch());
            update.batch().delete(Column.META, PROGRESS_KEY);
            chain.history().stageWhole(update.batch());
            chain.ledger.dropBase(update);
        }
    }

    private void stageStateRoot(BlockHeader header, StorageBatch batch) {
        long interval = chain.genesis().checkpointInterval();
        if (header.height() % interval == 0) {
            Hash root =
                    stored(header.height() + interval).orElseThrow().header().stateRoot();
            batch.put(Column.STATE_ROOTS, header.hash().toBytes(), root.toBytes());
        }
    }

    /** A header of the chain, hidden or not. */
    private Optional<HeaderRecord> stored(long height) {
        return Optional.ofNullable(storage.get(Column.CANONICAL, Records.height(height)))
                .flatMap(hash -> Optional.ofNullable(HeaderTree.read(storage, BlockHash.of(hash))));
    }
}
