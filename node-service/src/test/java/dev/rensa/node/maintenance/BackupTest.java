package dev.rensa.node.maintenance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.node.chain.Chain;
import dev.rensa.node.chain.state.BackgroundWork;
import dev.rensa.node.quorum.finality.VotingConsensus;
import dev.rensa.node.store.RocksStorage;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.TrustedBlock;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupTest {
    private static final Instant LATER = Instant.ofEpochMilli(FinalChain.START_MILLIS + 3_600_000);

    @TempDir
    private Path directory;

    private final FinalChain node = new FinalChain("backup");
    private final ByteArrayOutputStream said = new ByteArrayOutputStream();
    private final ProgressBar progress =
            new ProgressBar(new PrintStream(said, true, StandardCharsets.UTF_8), false, () -> 0);

    private Optional<TrustedBlock> trusted = Optional.empty();

    @Test
    void shouldAddOnlyWhatIsNewAndRestoreAllOfIt() throws IOException {
        backUp(node.grow(2).addValidator().grow(4).source());
        byte[] first = Files.readAllBytes(file(1));
        backUp(node.grow(3).source());
        backUp(node.source());

        assertThat(text()).contains("Added 7 blocks", "Added 3 blocks", "Added 0 blocks");
        assertThat(new BackupFolder(folder()).files()).containsExactly(file(1), file(8));
        assertThat(file(1)).hasBinaryContent(first);

        TrustedBlock value = restorer(LATER).restore(store()).trustedBlock();

        TrustedBlock point = new TrustedBlock(10, node.chain().head().hash(), 1_767_229_200_000_000L);
        assertThat(text()).contains("ends with block 10 (" + point.hash().toHex() + ") of 2026-01-01T00:00:10Z");
        assertThat(value).isEqualTo(point);
        try (RocksStorage storage = RocksStorage.open(store())) {
            Genesis genesis = node.chain().genesis();
            VotingConsensus votes = new VotingConsensus(genesis, genesis.networkHash(), storage);
            Chain restored = Chain.open(genesis, storage, 100, BackgroundWork.AT_ONCE, votes);
            assertThat(restored.head()).isEqualTo(node.chain().head());
            assertThat(restored.account(FinalChain.SECOND.publicKey()).balance().mon())
                    .isEqualTo(10);
            assertThat(BackupSource.of(restored, votes).certificates(1))
                    .isEqualTo(node.source().certificates(1));
            assertThat(votes.state().tipSlot()).isEqualTo(point.slot());
        }
    }

    @Test
    void shouldTakePartInAnotherMembersRestoreOnlyIfThatKeepsAllItsBlocks() {
        long slot = 1_767_229_100_000_000L;
        TrustedBlock shorter = new TrustedBlock(2, node.grow(2).chain().head().hash(), slot);
        backUp(node.grow(1).source());
        TrustedBlock longer = new TrustedBlock(4, node.grow(1).chain().head().hash(), slot);

        assertRefused(() -> restoreTo(shorter), "The longest backup counts", ResultCode.LOST_HISTORY);
        assertRefused(
                () -> restoreTo(new TrustedBlock(3, longer.hash(), slot)), "another block 3", ResultCode.OTHER_HISTORY);
        assertRefused(() -> restoreTo(new TrustedBlock(4, longer.hash())), "the whole value");
        assertThat(restoreTo(longer)).isEqualTo(longer);
    }

    @Test
    void shouldKeepItsFormat() throws IOException {
        backUp(node.grow(1).source());
        Block block = node.source().blocks(1).getFirst();
        byte[] certificate = node.source().certificates(1).getFirst().toBytes();
        HexFormat hex = HexFormat.of();

        String content =
                "524e5346494e414c" + "0001" + node.chain().networkHash().toHex()
                        + hex.toHexDigits(block.size()) + hex.formatHex(block.toBytes())
                        + hex.toHexDigits((short) certificate.length) + hex.formatHex(certificate) + "00000000";

        assertThat(hex.formatHex(Files.readAllBytes(file(1))))
                .isEqualTo(content + hex.formatHex(Sha256.hash(hex.parseHex(content))));
    }

    @Test
    void shouldEndWithTheLastBlockThatHasACertificate() {
        node.grow(6);
        BackupSource catchingUp = new Altered() {
            @Override
            public List<Certificate> certificates(long from) {
                return from <= 4 ? super.certificates(4).subList(0, 1) : List.of();
            }
        };

        assertThat(ChainBackup.run(catchingUp, folder(), trusted, progress).code())
                .isEqualTo(ResultCode.BLOCKS_MISSING);

        assertValidUpTo(4);
        assertRefused(() -> backUp(catchingUp), "no certificate for its blocks above 4");
    }

    @Test
    @Tag("slow")
    void shouldNoticeEveryChangedByteAndEveryTruncation() throws IOException {
        backUp(node.grow(2).source());
        byte[] intact = Files.readAllBytes(file(1));

        for (int i = 0; i < intact.length; i++) {
            byte[] changed = intact.clone();
            changed[i] ^= 1;
            for (byte[] damaged : List.of(changed, Arrays.copyOf(intact, i))) {
                Files.write(file(1), damaged);
                assertRefused(() -> backUp(node.source()), file(1).toString());
            }
        }
        assertRefused(() -> restorer(LATER).restore(store()), "truncated");
        assertThat(store().getParent()).isEmptyDirectory();
    }

    @Test
    void shouldBlameNoNodeWhileAFileThatRunsSkipHasDecayed() throws IOException {
        for (int i = 0; i < 3; i++) {
            backUp(node.grow(2).source());
        }
        FileTime written = Files.getLastModifiedTime(file(1));
        byte[] decayed = Files.readAllBytes(file(1));
        decayed[decayed.length - 1] ^= 1;
        Files.setLastModifiedTime(Files.write(file(1), decayed), written);

        assertRefused(() -> backUp(new FinalChain("backup").source()), file(1).toString());
    }

    @Test
    void shouldNoticeAMissingFile() throws IOException {
        for (int i = 0; i < 3; i++) {
            backUp(node.grow(2).source());
        }
        Files.delete(file(3));

        assertRefused(this::verify, "block 5 does not follow block 2");
    }

    @Test
    void shouldStayValidWhenABackupIsInterrupted() throws IOException {
        backUp(node.grow(2).source());
        node.grow(4);
        Path crashed = Files.createDirectory(directory.resolve("crashed"));

        assertRefused(
                () -> backUp(new Altered() {
                    @Override
                    public List<Block> blocks(long from) {
                        if (from == 5) {
                            copy(folder(), crashed);
                            throw new MaintenanceException("gone");
                        }
                        return super.blocks(from);
                    }
                }),
                "gone");
        // A killed process cleans nothing up.
        copy(crashed, folder());

        assertThat(folder().resolve("unfinished.part")).exists();
        assertValidUpTo(2);
        backUp(node.source());
        assertValidUpTo(6);
    }

    @Test
    void shouldNeverMixHistoriesOrNetworks() throws IOException {
        backUp(node.grow(3).source());
        FinalChain other = new FinalChain("backup").grow(1).pay(2);

        assertRefused(() -> backUp(other.source()), "has only 2 blocks", ResultCode.NODE_BEHIND);
        assertRefused(() -> backUp(other.grow(1).source()), "another history", ResultCode.OTHER_HISTORY);
        assertRefused(() -> backUp(other.grow(1).source()), "another history", ResultCode.OTHER_HISTORY);
        assertRefused(() -> backUp(new FinalChain("other").grow(5).source()), "belongs to the network");
        assertThat(new BackupFolder(folder()).files()).containsExactly(file(1));

        Optional<Genesis> wrong = Optional.of(new FinalChain("other").chain().genesis());
        ChainRestore elsewhere = new ChainRestore(folder(), wrong, trusted, 100, InstantSource.fixed(LATER), progress);
        assertRefused(() -> elsewhere.restore(store()), "belongs to the network");
    }

    @Test
    void shouldKeepTheBlocksThatARestoreHasGivenUpOutOfTheBackup() {
        FinalChain survivor = new FinalChain("backup").grow(5);
        backUp(node.grow(2).source());
        trusted = Optional.of(TrustedBlock.restoredAt(node.chain().head().header(), LATER));
        node.consensus().trust(trusted.get());

        assertRefused(
                () -> backUp(survivor.source()),
                "block 3 belongs to the history that was lost",
                ResultCode.LOST_HISTORY);

        backUp(node.grow(1).source());
        assertValidUpTo(3);
    }

    @Test
    void shouldUseNoFolderThatContradictsTheTrustedBlock() {
        TrustedBlock restored =
                TrustedBlock.restoredAt(node.grow(2).chain().head().header(), LATER);
        backUp(node.grow(2).source());

        for (TrustedBlock block : List.of(restored, new TrustedBlock(3, restored.hash()))) {
            trusted = Optional.of(block);
            assertRefused(() -> backUp(node.source()), "rensa.trusted-block=" + block);
            assertRefused(this::verify, "rensa.trusted-block=" + block);
            assertRefused(() -> restorer(LATER).restore(store()), "rensa.trusted-block=" + block);
        }
    }

    @Test
    void shouldUseNoBlocksThatEndBelowTheTrustedBlock() {
        backUp(node.grow(2).source());
        trusted = Optional.of(new TrustedBlock(9, node.grow(1).chain().head().hash()));

        assertRefused(
                () -> backUp(node.source()), "end at height 3, below rensa.trusted-block", ResultCode.NODE_BEHIND);
        assertRefused(this::verify, "end at height 2, below rensa.trusted-block");
        assertRefused(() -> restorer(LATER).restore(store()), "end at height 2, below rensa.trusted-block");
    }

    @Test
    void shouldRefuseTheLiesOfANode() throws IOException {
        node.grow(3);

        assertRefused(
                () -> backUp(new Altered() {
                    @Override
                    public List<Block> blocks(long from) {
                        return List.of(new Block(super.blocks(from).getFirst().header(), List.of()));
                    }
                }),
                "do not match its header");
        assertRefused(
                () -> backUp(new Altered() {
                    @Override
                    public List<Certificate> certificates(long from) {
                        List<Certificate> real = super.certificates(from);
                        byte[] forged = real.getFirst().toBytes();
                        forged[forged.length - 1] ^= 1;
                        return List.of(ByteReader.decodeAll(forged, Certificate::read), real.getLast());
                    }
                }),
                "not signed by a quorum");
        assertThat(new BackupFolder(folder()).files()).isEmpty();
    }

    @Test
    void shouldApplyEveryBlockWhenItVerifies() {
        Block overdraft = node.draft(Long.MAX_VALUE / 1_000, false);
        backUp(new Altered() {
            @Override
            public Position position() {
                return new Position(node.chain().networkHash(), 0, 1, overdraft.hash());
            }

            @Override
            public List<Certificate> certificates(long from) {
                return List.of(node.certify(overdraft.header()));
            }

            @Override
            public List<Block> blocks(long from) {
                return List.of(overdraft);
            }
        });

        assertRefused(this::verify, "insufficient");
    }

    @Test
    void shouldUseANodeFromASnapshotOnlyForTheBlocksThatItHas() {
        backUp(node.grow(4).source());
        BackupSource joined = new Altered() {
            @Override
            public Position position() {
                Position real = super.position();
                return new Position(real.network(), 5, real.height(), real.tip());
            }
        };

        node.grow(1);
        assertRefused(() -> backUp(joined), "rensa.sync.mode=full");
        backUp(node.source());
        node.grow(2);
        backUp(joined);

        assertValidUpTo(7);
    }

    @Test
    void shouldKeepASecondWriterOut() throws IOException {
        try (FileChannel _ = new BackupFolder(folder()).lock()) {
            assertRefused(() -> backUp(node.grow(1).source()), "Another backup");
        }
    }

    @ParameterizedTest
    @CsvSource({"59,true", "61,false"})
    void shouldLetAStoreBeginLaterOnlyIfItWasRestoredInTime(long minutes, boolean begins) {
        backUp(node.grow(1).source());
        TrustedBlock value = TrustedBlock.restoredAt(node.chain().head().header(), LATER);
        restorer(LATER.plusSeconds(60 * minutes)).to(Optional.of(value)).restore(store());

        try (RocksStorage storage = RocksStorage.open(store())) {
            VotingConsensus votes =
                    new VotingConsensus(node.chain().genesis(), node.chain().networkHash(), storage);
            votes.trust(value, LATER.plusSeconds(100_000));

            assertThat(votes.beginsAgainAt(value.hash())).isEqualTo(begins);
        }
    }

    @Test
    void shouldNeverRestoreOverAChain() {
        backUp(node.grow(1).source());
        restorer(LATER).restore(store());

        assertRefused(() -> restorer(LATER).restore(store()), "never replaces");
    }

    @Test
    void shouldTakeASlotFromAClockThatIsBehindOnlyInALab() {
        backUp(node.grow(3).source());

        assertRefused(() -> restorer(LATER.minusSeconds(3_599)).restore(store()), "clock");
        assertThat(store()).doesNotExist();

        restorer(LATER.minusSeconds(3_599)).inLab(true).restore(store());
        assertThat(store()).exists();
    }

    /** The node, with the answers that a test overrides. */
    private class Altered implements BackupSource {
        @Override
        public Position position() {
            return node.source().position();
        }

        @Override
        public Genesis genesis() {
            return node.source().genesis();
        }

        @Override
        public List<Certificate> certificates(long from) {
            return node.source().certificates(from);
        }

        @Override
        public List<Block> blocks(long from) {
            return node.source().blocks(from);
        }

        @Override
        public Optional<byte[]> baseProof(long height) {
            return node.source().baseProof(height);
        }

        @Override
        public Optional<byte[]> statePage(long height, byte[] after) {
            return node.source().statePage(height, after);
        }
    }

    private void backUp(BackupSource source) {
        ChainBackup.run(source, folder(), trusted, progress);
    }

    private void verify() {
        restorer(LATER).verify(directory.resolve("scratch"));
    }

    private void assertValidUpTo(long height) {
        said.reset();
        verify();
        assertThat(text()).contains("is valid", "ends with block " + height + " ");
        assertThat(directory.resolve("scratch")).doesNotExist();
    }

    private static void assertRefused(ThrowingCallable command, String why) {
        assertRefused(command, why, ResultCode.FAILED);
    }

    private static void assertRefused(ThrowingCallable command, String why, ResultCode code) {
        assertThatThrownBy(command)
                .hasMessageContaining(why)
                .isInstanceOfSatisfying(
                        MaintenanceException.class, e -> assertThat(e.code()).isEqualTo(code));
    }

    private static void copy(Path from, Path to) {
        for (String name : from.toFile().list()) {
            try {
                Files.write(to.resolve(name), Files.readAllBytes(from.resolve(name)));
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        }
    }

    private TrustedBlock restoreTo(TrustedBlock agreed) {
        return restorer(LATER).to(Optional.of(agreed)).restore(store()).trustedBlock();
    }

    private ChainRestore restorer(Instant now) {
        return new ChainRestore(folder(), Optional.empty(), trusted, 100, InstantSource.fixed(now), progress);
    }

    private Path folder() {
        return directory.resolve("backup");
    }

    private Path file(long firstHeight) {
        return folder().resolve("blocks-%012d.rensa".formatted(firstHeight));
    }

    private Path store() {
        return directory.resolve("data/chain");
    }

    private String text() {
        return said.toString(StandardCharsets.UTF_8);
    }
}
