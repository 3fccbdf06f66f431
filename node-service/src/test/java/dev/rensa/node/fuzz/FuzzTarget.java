package dev.rensa.node.fuzz;

import dev.rensa.node.api.BatchFuzz;
import dev.rensa.node.discovery.BeaconFuzz;
import dev.rensa.node.gossip.CompactBlockFuzz;
import dev.rensa.node.maintenance.BackupFileFuzz;
import dev.rensa.node.maintenance.ChainFileFuzz;
import dev.rensa.node.maintenance.ChainFileSeeds;
import dev.rensa.node.maintenance.StateFileFuzz;
import dev.rensa.node.peer.HandshakeFuzz;
import dev.rensa.node.peer.message.FrameFuzz;
import dev.rensa.node.peer.message.HelloFuzz;
import dev.rensa.node.peer.message.MessageFuzz;
import dev.rensa.node.peer.message.PeerSeeds;
import dev.rensa.node.quorum.ConsensusFuzz;
import dev.rensa.node.snapshot.LargeBucketFuzz;
import dev.rensa.node.snapshot.SnapshotFuzz;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** All decoders of untrusted bytes, with valid seed inputs. */
@SuppressWarnings("ImmutableEnumChecker") // Its functions are method references, which keep nothing.
enum FuzzTarget {
    TRANSACTION(TransactionFuzz.class, TransactionFuzz::fuzzerTestOneInput, PeerSeeds::transactions),
    ASSET(AssetFuzz.class, AssetFuzz::fuzzerTestOneInput, AssetFuzz::seeds),
    BATCH(BatchFuzz.class, BatchFuzz::fuzzerTestOneInput, BatchFuzz::seeds),
    HEADER(HeaderFuzz.class, HeaderFuzz::fuzzerTestOneInput, PeerSeeds::headers),
    BLOCK(BlockFuzz.class, BlockFuzz::fuzzerTestOneInput, PeerSeeds::blocks),
    GENESIS(GenesisFuzz.class, GenesisFuzz::fuzzerTestOneInput, GenesisFuzz::seeds),
    GENESIS_ENCODING(GenesisEncodingFuzz.class, GenesisEncodingFuzz::fuzzerTestOneInput, GenesisEncodingFuzz::seeds),
    INVITATION(InvitationFuzz.class, InvitationFuzz::fuzzerTestOneInput, InvitationFuzz::seeds),
    JOIN_TEXT(JoinTextFuzz.class, JoinTextFuzz::fuzzerTestOneInput, JoinTextFuzz::seeds),
    MEMBER_LINE(MemberLineFuzz.class, MemberLineFuzz::fuzzerTestOneInput, MemberLineFuzz::seeds),
    MESSAGE(MessageFuzz.class, MessageFuzz::fuzzerTestOneInput, PeerSeeds::messages),
    FRAME(FrameFuzz.class, FrameFuzz::fuzzerTestOneInput, PeerSeeds::streams),
    HELLO(HelloFuzz.class, HelloFuzz::fuzzerTestOneInput, PeerSeeds::hellos),
    HANDSHAKE(HandshakeFuzz.class, HandshakeFuzz::fuzzerTestOneInput, PeerSeeds::handshakes),
    SNAPSHOT(SnapshotFuzz.class, SnapshotFuzz::fuzzerTestOneInput, SnapshotFuzz::seeds),
    LARGE_BUCKET(LargeBucketFuzz.class, LargeBucketFuzz::fuzzerTestOneInput, LargeBucketFuzz::seeds),
    COMPACT_BLOCK(CompactBlockFuzz.class, CompactBlockFuzz::fuzzerTestOneInput, CompactBlockFuzz::seeds),
    BEACON(BeaconFuzz.class, BeaconFuzz::fuzzerTestOneInput, BeaconFuzz::seeds),
    RECEIPT(ReceiptFuzz.class, ReceiptFuzz::fuzzerTestOneInput, ReceiptFuzz::seeds),
    CONSENSUS(ConsensusFuzz.class, ConsensusFuzz::fuzzerTestOneInput, ConsensusFuzz::seeds),
    BACKUP_FILE(BackupFileFuzz.class, BackupFileFuzz::fuzzerTestOneInput, BackupFileFuzz::seeds),
    STATE_FILE(StateFileFuzz.class, StateFileFuzz::fuzzerTestOneInput, StateFileFuzz::seeds),
    CHAIN_FILE(ChainFileFuzz.class, ChainFileFuzz::fuzzerTestOneInput, ChainFileSeeds::files);

    private final Class<?> type;
    private final Consumer<byte[]> check;
    private final Supplier<List<byte[]>> seeds;

    FuzzTarget(Class<?> type, Consumer<byte[]> check, Supplier<List<byte[]>> seeds) {
        this.type = type;
        this.check = check;
        this.seeds = seeds;
    }

    /** As people write it: {@code chain-file}. */
    String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    Class<?> type() {
        return type;
    }

    /**
     * How many mutations a moment has time for: joining goes through all accounts, where the others read a few bytes.
     */
    int mutations() {
        return switch (this) {
            case LARGE_BUCKET -> 5;
            case SNAPSHOT, STATE_FILE -> 200;
            default -> 3_000;
        };
    }

    void check(byte[] input) {
        check.accept(input);
    }

    List<byte[]> seeds() {
        return seeds.get();
    }
}
