package dev.rensa.bench.age;

import static dev.rensa.bench.age.AgedLedger.GENESIS;

import dev.rensa.node.chain.Chain;
import dev.rensa.node.chain.block.BlockState;
import dev.rensa.node.chain.state.BackgroundWork;
import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.HeaderRecord;
import dev.rensa.node.chain.storage.Records;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.node.maintenance.BackupSource;
import dev.rensa.node.quorum.finality.Epochs;
import dev.rensa.node.quorum.finality.VotingConsensus;
import dev.rensa.node.store.RocksStorage;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.QuorumRules;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.Proposal;
import dev.rensa.protocol.quorum.Seal;
import dev.rensa.protocol.quorum.Validators;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Valid blocks without payments, which make a chain old and leave its state as it is. Each checkpoint has a certificate.
 * The rows go straight into the store, in the order of their keys, because a node would need hours to apply the blocks.
 */
final class EmptyPast implements BackupSource {

    private static final int PAGE = Math.toIntExact(GENESIS.checkpointInterval());
    private static final Validators VALIDATORS = GENESIS.quorum().orElseThrow().validators();
    private static final Hash SEAL = new Epochs(VALIDATORS, List.of()).sealAt(1, Map.of());
    private static final Hash NO_TRANSACTIONS = Block.transactionsRoot(List.of());

    private final int length;
    private final Hash stateRoot;
    private final ByteBuffer hashes;
    private final List<Certificate> certificates = new ArrayList<>();
    private long fileBegunAt = 1;

    private EmptyPast(int length, Hash stateRoot) {
        this.length = length;
        this.stateRoot = stateRoot;
        this.hashes = ByteBuffer.allocate(Math.multiplyExact(length + 1, BlockHash.LENGTH));
        hashes.put(AgedLedger.NETWORK.toBytes());
    }

    /** Begins the store in the folder {@code chain} of a directory with whole checkpoint intervals. */
    static EmptyPast write(Path directory, int length) {
        try (RocksStorage storage = RocksStorage.open(directory.resolve("chain"), false)) {
            VotingConsensus consensus = new VotingConsensus(GENESIS, AgedLedger.NETWORK, storage);
            Chain.open(GENESIS, storage, 1, BackgroundWork.AT_ONCE, consensus);
            byte[] root = storage.get(Column.STATE_ROOTS, AgedLedger.NETWORK.toBytes());
            EmptyPast past = new EmptyPast(length, Hash.of(Objects.requireNonNull(root)));
            for (int first = 1; first <= length; first += PAGE) {
                storage.commit(past.certifyPage(first, consensus));
            }
            past.writeBlocks(storage);
            storage.commit(past.head());
            return past;
        }
    }

    private StorageBatch certifyPage(int first, VotingConsensus consensus) {
        StorageBatch batch = new StorageBatch();
        List<BlockHeader> headers = new ArrayList<>();
        for (int height = first; height < first + PAGE; height++) {
            headers.add(header(height));
            byte[] hash = headers.getLast().hash().toBytes();
            hashes.put(hash);
            batch.put(Column.CANONICAL, Records.height(height), hash);
        }
        certificates.add(AgedLedger.certify(headers.getLast()));
        consensus.offer(List.of(certificates.getLast()));
        consensus.admit(headers, batch).ifPresent(why -> {
            throw new IllegalStateException("could not admit generated headers: " + why);
        });
        consensus.admitted();
        return batch.put(Column.STATE_ROOTS, headers.getLast().hash().toBytes(), stateRoot.toBytes());
    }

    /** RocksDB need not merge tables whose keys were written in ascending order. */
    private void writeBlocks(RocksStorage storage) {
        long[] byHash = IntStream.rangeClosed(1, length)
                .mapToLong(height ->
                        ((long) (hashes.getInt(height * BlockHash.LENGTH) ^ Integer.MIN_VALUE) << 32) | height)
                .sorted()
                .toArray();
        byte[] body = Records.encodeBody(new Block(header(1), List.of()));
        for (int first = 0; first < length; first += PAGE) {
            StorageBatch batch = new StorageBatch();
            for (int i = first; i < first + PAGE; i++) {
                HeaderRecord record =
                        HeaderRecord.unlinked(header((int) byHash[i])).with(BlockState.CONNECTED, true);
                byte[] hash = record.hash().toBytes();
                batch.put(Column.HEADERS, hash, Records.encode(record)).put(Column.BODIES, hash, body);
            }
            storage.commit(batch);
        }
    }

    private StorageBatch head() {
        byte[] tip = hash(length).toBytes();
        return new StorageBatch()
                .delete(Column.TIPS, AgedLedger.NETWORK.toBytes())
                .put(Column.TIPS, tip, Records.PRESENT)
                .put(Column.META, key("head"), tip)
                .put(Column.META, key("best"), tip)
                .put(Column.META, key("thinned"), Records.height(length))
                .put(Column.META, key("undo"), Records.height(length + 1L));
    }

    private static byte[] key(String name) {
        return name.getBytes(StandardCharsets.US_ASCII);
    }

    private BlockHeader header(int height) {
        Hash ballotOrSeal = Seal.isAt(PAGE, RulesVersion.NEWEST, height) ? SEAL : Hash.ZERO;
        return new BlockHeader(
                RulesVersion.NEWEST,
                height,
                hash(height - 1),
                NO_TRANSACTIONS,
                GENESIS.isCheckpoint(height) ? stateRoot : ballotOrSeal,
                GENESIS.timestampMillis() + height * AgedLedger.SPACING_MILLIS,
                QuorumRules.TARGET,
                VALIDATORS.leader(height),
                new Proposal(height, false).toNonce());
    }

    private BlockHash hash(int height) {
        return BlockHash.of(hashes.array(), height * BlockHash.LENGTH);
    }

    @Override
    public Position position() {
        return new Position(AgedLedger.NETWORK, 0, length, hash(length));
    }

    @Override
    public Genesis genesis() {
        return GENESIS;
    }

    /** An empty answer ends a file. So the backup gets as many files as one that has run every ten minutes. */
    @Override
    public List<Certificate> certificates(long from) {
        if (from - fileBegunAt >= AgeBench.BLOCKS_PER_RUN) {
            fileBegunAt = from;
            return List.of();
        }
        return List.of(certificates.get((int) (from / PAGE)));
    }

    @Override
    public List<Block> blocks(long from) {
        return IntStream.range((int) from, (int) from + PAGE)
                .mapToObj(height -> new Block(header(height), List.of()))
                .toList();
    }

    @Override
    public Optional<byte[]> baseProof(long height) {
        return Optional.empty();
    }

    @Override
    public Optional<byte[]> statePage(long height, byte[] after) {
        return Optional.empty();
    }
}
