package dev.rensa.node.maintenance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rensa.node.chain.Chain;
import dev.rensa.node.chain.StoreAudit;
import dev.rensa.node.store.Folders;
import dev.rensa.node.store.RocksStorage;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.quorum.TrustedBlock;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checkpoints are five blocks apart, and block 2 adds a validator. */
class SavedStateTest {

    private static final Instant LATER = Instant.ofEpochMilli(FinalChain.START_MILLIS + 3_600_000);

    @TempDir
    private Path directory;

    private final FinalChain node = chain().grow(1).addValidator().grow(10);
    private final ByteArrayOutputStream said = new ByteArrayOutputStream();
    private final ProgressBar progress =
            new ProgressBar(new PrintStream(said, true, StandardCharsets.UTF_8), false, () -> 0);

    private Optional<TrustedBlock> trusted = Optional.empty();

    @Test
    void shouldRestoreFromTheNewestStateWithoutReadingEarlierBlocks() throws IOException {
        backUp(node.source());
        backUp(node.grow(10).source());
        backUp(node.grow(1).source());
        Files.write(folder().resolve("blocks-000000000001.rensa"), new byte[0]);

        restorer().restore(store());

        assertStore(15);
    }

    @Test
    void shouldKeepTheTwoNewestStates() throws IOException {
        for (int run = 0; run < 4; run++) {
            backUp(node.grow(10).source());
        }

        assertThat(states()).containsExactly(35L, 45L);
    }

    @Test
    void shouldSaveALargeStateOnlyAfterAsManyBytesOfBlocks() throws IOException {
        backUp(node.source());
        Files.write(state(5), new byte[20_000]);

        backUp(node.grow(10).source());
        assertThat(states()).containsExactly(5L);
        backUp(node.grow(30).source());
        assertThat(states()).containsExactly(5L, 45L);
    }

    @Test
    void shouldNoticeEveryChangedByteOfAState() throws IOException {
        backUp(node.source());
        BackupFolder backup = new BackupFolder(folder());
        Genesis genesis = node.chain().genesis();
        byte[] intact = Files.readAllBytes(state(5));

        for (int i = 0; i < intact.length; i += 3) {
            byte[] changed = intact.clone();
            changed[i] ^= 1;
            for (byte[] damaged : List.of(changed, Arrays.copyOf(intact, i))) {
                Files.write(state(5), damaged);
                assertRefused(() -> StateFile.open(state(5), genesis).check(backup), state(5).toString());
            }
        }
        assertRefused(() -> restorer().verify(directory.resolve("scratch")), state(5).toString());
    }

    @Test
    void shouldBeginEarlierIfTheNewestStateIsDamaged() throws IOException {
        backUp(node.source());
        backUp(node.grow(10).source());
        Files.write(state(15), new byte[3]);

        restorer().restore(store());

        assertThat(text()).contains(state(15) + " cannot be used");
        assertStore(5);
    }

    @Test
    void shouldUseNoStateWhoseBlocksWereMovedOut() throws IOException {
        backUp(node.source());
        backUp(node.grow(10).source());
        Files.delete(folder().resolve("blocks-000000000013.rensa"));

        restorer().restore(store());

        assertThat(text()).contains("Beginning with the state after block 5.", "ends with block 12 ");
    }

    @Test
    void shouldCheckATrustedBlockBelowTheState() {
        backUp(node.source());
        trusted = Optional.of(new TrustedBlock(3, BlockHash.ZERO));

        assertRefused(() -> restorer().restore(store()), "block 3 belongs to another history");
    }

    @Test
    void shouldGiveAllBlocksToAFollowerOrOnRequest() throws IOException {
        backUp(node.source());

        restorer().copyInto(store());
        assertStore(0);
        assertThat(text()).doesNotContain("rensa.trusted-block");

        Folders.delete(store());
        restorer().withAllBlocks(true).restore(store());
        assertStore(0);
    }

    @Test
    void shouldRefuseAStateThatANodeHasAltered() throws IOException {
        FinalChain other = chain().grow(1).addValidator().pay(2).grow(9);
        BackupSource liar = mixed(node, other, "statePage");

        assertRefused(() -> backUp(liar), "does not match its state root");
        assertThat(states()).isEmpty();
    }

    @Test
    void shouldBeginANewBackupAtTheCheckpointOfANodeThatPrunes() throws IOException {
        node.grow(140).pruneBelow(21);

        for (int run = 0; run < 4; run++) {
            backUp(node.grow(10).source());
        }
        Files.delete(folder().resolve("cursor"));
        backUp(node.source());

        assertThat(states()).containsExactly(155L, 175L, 185L);
        restorer().verify(directory.resolve("scratch"));
        restorer().copyInto(store());
        assertStore(155);
    }

    @Test
    void shouldAskTheNextNodeForBlocksThatTheFirstHasDeleted() {
        backUp(node.source());
        FinalChain pruned = chain().grow(1).addValidator().grow(150);
        pruned.pruneBelow(21);
        List<Long> ends = new ArrayList<>();

        MaintenanceResult result =
                backUp(ends::add, pruned.source(), node.grow(20).source());

        assertThat(text()).contains("oldest block is 21, and the backup needs the blocks from 13", "Added 20 blocks");
        assertThat(ends).containsExactly(12L, 32L);
        assertThat(result.code()).isEqualTo(ResultCode.BLOCKS_MISSING);
    }

    @Test
    void shouldReportAStateThatNoNodeCouldGive() throws IOException {
        BackupSource stateless = mixed(node, chain(), "statePage");

        assertThat(backUp(_ -> {}, stateless).code()).isEqualTo(ResultCode.STATE_NOT_SAVED);
        assertThat(backUp(_ -> {}, stateless, node.source()).code()).isEqualTo(ResultCode.DONE);
        assertThat(states()).containsExactly(5L);
    }

    @Test
    void shouldSaveANewerStateIfTheNodeDropsOneWhileItsBlocksAreCopied() throws IOException {
        AtomicBoolean hasGrown = new AtomicBoolean();

        MaintenanceResult result = backUp(
                end -> {
                    if (end == 12 && !hasGrown.getAndSet(true)) {
                        node.grow(30);
                    }
                },
                node.source());

        assertThat(result.code()).isEqualTo(ResultCode.DONE);
        assertThat(states()).containsExactly(35L);
    }

    @Test
    void shouldKeepTheResultOfTheFirstRoundIfTheSecondFails() {
        AtomicBoolean hasGrown = new AtomicBoolean();

        MaintenanceResult result = backUp(
                end -> {
                    if (end == 12 && !hasGrown.getAndSet(true)) {
                        node.grow(150).pruneBelow(21);
                    }
                },
                node.source());

        assertThat(result.code()).isEqualTo(ResultCode.STATE_NOT_SAVED);
        assertThat(text()).contains("ends with block 12");
    }

    @Test
    void shouldMissNoStateBeforeTheFirstOneExists() {
        FinalChain young = chain();

        for (int height = 1; height <= 11; height++) {
            assertThat(backUp(_ -> {}, young.grow(1).source()).failures()).isEmpty();
        }
    }

    @Test
    void shouldLoseNothingOnAFullDisk() throws IOException {
        Path full = Path.of("/dev/full");
        assumeTrue(Files.exists(full), "this test needs /dev/full");
        backUp(node.source());
        Files.createSymbolicLink(folder().resolve("unfinished.part"), full);
        List<Long> held = new ArrayList<>();

        assertRefused(
                () -> backUp(held::add, node.grow(10).source()),
                "No space left on device. Its finished files stay valid");

        assertThat(held).containsExactly(12L);
        restorer().verify(directory.resolve("scratch"));
        backUp(node.source());
        restorer().restore(store());
        assertStore(15);
    }

    @Test
    @Tag("system")
    void shouldRestoreAndContinueACopyByRcloneThatHasEveryFormerState() throws Exception {
        assumeTrue(
                Stream.of(System.getenv("PATH").split(":", -1)).anyMatch(it -> Files.exists(Path.of(it, "rclone"))),
                "this test needs rclone: apt install rclone");
        Path remote = directory.resolve("remote");
        for (int run = 0; run < 4; run++) {
            backUp(node.grow(10).source());
            rclone(folder(), remote);
        }
        Folders.delete(folder());
        rclone(remote, folder());

        assertThat(states()).containsExactly(15L, 25L, 35L, 45L);
        restorer().verify(directory.resolve("scratch"));
        restorer().restore(store());
        assertStore(45);
        backUp(node.grow(10).source());
        assertThat(states()).containsExactly(45L, 55L);
        rclone(folder(), remote);
    }

    /** The command of docs/operate/backup.md. */
    private void rclone(Path from, Path to) throws IOException, InterruptedException {
        ProcessBuilder command = new ProcessBuilder(
                "rclone", "copy", "--immutable", "--include", "*.{rensa,json}", from.toString(), to.toString());
        command.environment()
                .put("RCLONE_CONFIG", directory.resolve("rclone.conf").toString());
        Process process = command.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    @Test
    void shouldUseNoBackupThatBeginsAboveTheTrustedBlock() {
        node.grow(140).pruneBelow(21);
        trusted =
                Optional.of(new TrustedBlock(30, node.chain().canonicalHash(30).orElseThrow()));
        backUp(node.source());

        assertThat(text()).contains("begins above rensa.trusted-block");
        assertRefused(() -> restorer().verify(directory.resolve("scratch")), "Name a block above 145");
        assertRefused(() -> restorer().restore(store()), "Name a block above 145");
        trusted = Optional.of(
                new TrustedBlock(145, node.chain().canonicalHash(145).orElseThrow()));
        restorer().restore(store());
    }

    @Test
    void shouldKeepTheValueOfARestoreWhenItsBlockIsPruned() {
        trusted = Optional.of(restoreNode(60));
        backUp(node.grow(140).source());
        node.pruneBelow(21);
        FinalChain newcomer = chain();
        newcomer.consensus().trust(trusted.get());

        backUp(node.source());
        restorer().restore(store());

        assertStore(145);
        assertThat(node.chain().proveBase(145, 12).flatMap(newcomer.consensus().bases()::verify))
                .isPresent();
    }

    @Test
    void shouldKeepTheValueOfARestoreForAFolderThatBeginsAboveIt() {
        trusted = Optional.of(restoreNode(60));
        node.grow(140).pruneBelow(21);

        backUp(node.source());
        backUp(node.grow(10).source());

        assertThat(text()).doesNotContain("begins above rensa.trusted-block");
        restorer().verify(directory.resolve("scratch"));
        restorer().restore(store());
        assertStore(155);
    }

    @Test
    void shouldRefuseAFolderThatBeginsAboveAnotherBlockOrInTheLostHistory() {
        BlockHeader last = node.chain().head().header();
        node.consensus().trust(new TrustedBlock(last.height(), last.hash()));
        node.grow(140).pruneBelow(21);
        backUp(node.source());

        for (TrustedBlock other :
                List.of(TrustedBlock.restoredAt(last, LATER), new TrustedBlock(last.height(), BlockHash.ZERO))) {
            trusted = Optional.of(other);
            assertRefused(() -> restorer().restore(store()), "may belong to another history");
        }
    }

    @Test
    void shouldListTheRestoresOfABackup() {
        TrustedBlock first = restoreNode(60);
        node.grow(3);
        TrustedBlock second = restoreNode(120);
        backUp(node.grow(2).source());

        restorer().verify(directory.resolve("scratch"));

        assertThat(text().lines().filter(line -> line.startsWith("  restored ")))
                .map(line -> line.replaceAll(".* ", ""))
                .containsExactly(first.toString(), second.toString());
    }

    private TrustedBlock restoreNode(long seconds) {
        TrustedBlock value = TrustedBlock.restoredAt(
                node.chain().head().header(),
                Instant.ofEpochMilli(FinalChain.START_MILLIS).plusSeconds(seconds));
        node.consensus().trust(value);
        return value;
    }

    @Test
    void shouldKeepNoFirstStateThatTheBlocksDoNotProve() throws IOException {
        node.grow(140).pruneBelow(21);
        FinalChain lateFork = chain().grow(1).addValidator().grow(144).pay(2).grow(5);
        FinalChain earlyFork = chain().grow(1).addValidator().pay(2).grow(149);
        lateFork.pruneBelow(21);
        earlyFork.pruneBelow(21);

        assertRefused(() -> backUp(mixed(lateFork, node, "blocks", "certificates")), "do not prove its state");
        assertThat(new BackupFolder(folder()).files()).isEmpty();
        assertRefused(() -> backUp(mixed(earlyFork, node, "blocks", "certificates")), "another history");

        backUp(node.source());
        restorer().restore(store());
        assertStore(145);
    }

    @Test
    void shouldGoOnWithALaterNodeThatIsFurther() {
        FinalChain stuck = chain().grow(1).addValidator().grow(3);
        FinalChain other = chain().pay(2).grow(20);

        MaintenanceResult result = backUp(_ -> {}, stuck.source(), node.source(), other.source());

        assertThat(result.toJson()).isEqualTo("{\"code\":\"done\",\"addedBlocks\":12}\n");
        assertThat(text()).contains("Added 5 blocks", "Added 7 blocks", "another history");
        assertThat(text().lines()).last().asString().startsWith("The backup ends with block 12 ");
    }

    /** A node that takes some of its answers from another one. */
    private BackupSource mixed(FinalChain own, FinalChain other, String... calls) {
        return (BackupSource) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {BackupSource.class},
                (_, call, arguments) ->
                        call.invoke((List.of(calls).contains(call.getName()) ? other : own).source(), arguments));
    }

    /** The store has the node's ledger, and can give it to a node that joins. */
    private void assertStore(long base) {
        try (RocksStorage storage = RocksStorage.open(store())) {
            Chain chain = new FinalChain("state", RulesVersion.REFUNDS, storage).chain();
            assertThat(chain.baseHeight()).isEqualTo(base);
            assertThat(chain.head()).isEqualTo(node.chain().head());
            assertThat(chain.account(FinalChain.SECOND.publicKey()).balance().mon())
                    .isEqualTo(chain.head().height());
            assertThat(chain.committedStates()).isNotEmpty();
            StoreAudit.check(chain, storage);
        }
    }

    private static FinalChain chain() {
        return new FinalChain("state", RulesVersion.REFUNDS);
    }

    private void backUp(BackupSource source) {
        ChainBackup.run(source, folder(), trusted, progress);
    }

    private MaintenanceResult backUp(LongConsumer atEnd, BackupSource... nodes) {
        MaintenanceResult result = new MaintenanceResult();
        new ChainBackup(folder(), trusted, atEnd, progress, result).takeFrom(List.of(nodes));
        return result;
    }

    private ChainRestore restorer() {
        return new ChainRestore(folder(), Optional.empty(), trusted, 100, InstantSource.fixed(LATER), progress);
    }

    private static void assertRefused(ThrowingCallable command, String why) {
        assertThatThrownBy(command).isInstanceOf(MaintenanceException.class).hasMessageContaining(why);
    }

    private List<Long> states() throws IOException {
        return new BackupFolder(folder())
                .states().stream().map(BackupFolder::heightOf).toList();
    }

    private Path state(long height) {
        return folder().resolve("state-%012d.rensa".formatted(height));
    }

    private Path folder() {
        return directory.resolve("backup");
    }

    private Path store() {
        return directory.resolve("data/chain");
    }

    private String text() {
        return said.toString(StandardCharsets.UTF_8);
    }
}
