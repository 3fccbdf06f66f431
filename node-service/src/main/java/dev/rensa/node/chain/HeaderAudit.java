package dev.rensa.node.chain;

import dev.rensa.node.chain.storage.ChainStorage;
import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.HeaderRecord;
import dev.rensa.node.chain.storage.Records;
import dev.rensa.node.chain.storage.StorageException;
import dev.rensa.node.chain.storage.StorageReader;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.verdict.Rejection;
import java.util.Optional;

/** Walks the header tree and checks each header's hash, parent, work and state. */
final class HeaderAudit {
    /** Later than any block. Stored blocks passed the clock check when they arrived. */
    static final long END_OF_TIME_MILLIS = Long.MAX_VALUE / 2;

    private final StorageReader storage;
    private final BlockHash network;
    private final HeaderTree tree;
    private final HeaderRules rules;
    private final AuditProgress progress;
    private final long headHeight;
    private final long expected;
    private final long baseHeight;
    private final boolean isMined;
    private final long thinned;

    private long headers;
    private long children;

    /** Headers that are in the index of children. */
    private long indexed;

    /**
     * Prepares the walk.
     *
     * @param headHeight height up to which canonical rows are valid, and bodies are checked otherwise
     * @param expected about how many headers there are
     */
    HeaderAudit(
            Genesis genesis,
            ChainStorage storage,
            BlockHash network,
            long headHeight,
            long expected,
            AuditProgress progress,
            Consensus consensus) {
        this.storage = storage;
        this.headHeight = headHeight;
        this.network = network;
        this.tree = new HeaderTree(storage);
        this.rules = new HeaderRules(genesis, consensus);
        this.progress = progress;
        this.expected = expected;
        this.thinned = History.thinned(storage);
        this.baseHeight = AuditBase.height(storage);
        this.isMined = genesis.quorum().isEmpty();
    }

    /** Returns how many headers there are. */
    long run() {
        storage.scan(Column.HEADERS, new byte[0], null, (key, value) -> {
            check(BlockHash.of(key), value);
            headers++;
            progress.at("headers", headers, Math.max(expected, headers));
        });
        storage.scan(Column.CHILDREN, new byte[0], null, (key, value) -> children++);
        if (children != indexed) {
            throw new StorageException(
                    "the index of children has " + children + " entries; " + headers + " headers require " + indexed);
        }
        for (HeaderRecord tip : tree.tips()) {
            if (tip.isInvalid()) {
                throw new StorageException("block " + tip.hash() + " is invalid but is listed as a tip");
            }
        }
        return headers;
    }

    private void check(BlockHash key, byte[] value) {
        HeaderRecord record = Records.decodeHeader(key, value);
        if (!record.header().hash().equals(key)) {
            throw new StorageException("the header stored for block " + key + " has the hash "
                    + record.header().hash());
        }
        if (record.height() == 0) {
            if (!key.equals(network)) {
                throw new StorageException("block " + key + " has height 0 and is not this network's block 0");
            }
            return;
        }
        boolean isIndexed = storage.get(Column.CHILDREN, Records.child(record.parent(), key)) != null;
        indexed += isIndexed ? 1 : 0;
        if (record.height() <= tree.lowest()) {
            return;
        }
        HeaderRecord parent = tree.peek(record.parent());
        if (parent == null) {
            throw new StorageException("the parent " + record.parent() + " of " + name(record) + " is missing");
        }
        checkAgainstParent(record, parent);
        if (!isIndexed && record.height() > thinned) {
            throw new StorageException("the index of children lacks " + name(record));
        }
        checkBody(record);
    }

    private void checkAgainstParent(HeaderRecord record, HeaderRecord parent) {
        Optional<Rejection> broken =
                rules.check(record.header(), record.hash(), parent, END_OF_TIME_MILLIS, this::ancestor);
        if (broken.isPresent()) {
            throw new StorageException(name(record) + " breaks a rule: " + broken.get());
        }
        HeaderRecord derived = HeaderRecord.child(record.hash(), record.header(), parent);
        if (!derived.work().equals(record.work())) {
            throw new StorageException(name(record) + " is stored with the cumulative work " + record.work()
                    + "; its branch has " + derived.work());
        }
        if (isMined && derived.anchorTimestampMillis() != record.anchorTimestampMillis()) {
            throw new StorageException(name(record) + " is stored with a block 1 that does not match its branch");
        }
        if (parent.isInvalid() && !record.isInvalid()) {
            throw new StorageException(name(record) + " builds on an invalid block and is not marked as invalid");
        }
        // The snapshot base needs no earlier bodies.
        if (record.complete() && record.height() > baseHeight && (!parent.complete() || !record.hasBody())) {
            throw new StorageException(name(record) + " is marked as complete, but not all bodies below it are stored");
        }
    }

    private HeaderRecord ancestor(BlockHash hash) {
        HeaderRecord record = tree.peek(hash);
        if (record == null) {
            throw new StorageException("the header of block " + hash + " is missing");
        }
        return record;
    }

    /** Bodies of the canonical chain are checked when it is replayed. */
    private void checkBody(HeaderRecord record) {
        if (!record.hasBody() || isCanonical(record)) {
            return;
        }
        byte[] body = storage.get(Column.BODIES, record.hash().toBytes());
        if (body == null) {
            throw new StorageException("the body of " + name(record) + " is missing");
        }
        BodyRules.checkRoot(new Block(record.header(), Records.decodeBody(body)))
                .ifPresent(broken -> {
                    throw new StorageException("the body of " + name(record) + " belongs to another block: " + broken);
                });
    }

    private boolean isCanonical(HeaderRecord record) {
        byte[] hash = storage.get(Column.CANONICAL, Records.height(record.height()));
        return record.height() <= headHeight && hash != null && record.hash().equals(BlockHash.of(hash));
    }

    private static String name(HeaderRecord record) {
        return "block " + record.height() + " (" + record.hash() + ")";
    }
}
