package dev.rensa.node.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.chain.TestNetwork;
import dev.rensa.node.chain.state.BackgroundWork;
import dev.rensa.node.mempool.Admission;
import dev.rensa.protocol.transaction.Transaction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Saving and restoring the mempool. */
class MempoolFileTest {
    private static final TestNetwork NETWORK = TestNetwork.ofAccounts(3, 7);
    private static final List<Transaction> WAITING = List.of(transfer(0, 0), transfer(0, 1), transfer(1, 0));

    @TempDir
    private Path directory;

    @Test
    void shouldLoadWhatWasSaved() {
        file(1).save(WAITING);
        assertThat(file(1).load()).isEqualTo(WAITING);

        file(1).save(List.of());
        assertThat(file(1).load()).isEmpty();
    }

    @Test
    void shouldBeginEmptyWhereTheFileIsOfAnotherNetworkOrVersionOrNoneAtAll() throws IOException {
        file(1).save(WAITING);
        assertThat(file(2).load()).isEmpty();

        byte[] newer = Files.readAllBytes(path());
        newer[9] = 2;
        Files.write(path(), newer);
        assertThat(file(1).load()).isEmpty();

        Files.write(path(), WAITING.getFirst().toBytes());
        assertThat(file(1).load()).isEmpty();
        Files.write(path(), new byte[3]);
        assertThat(file(1).load()).isEmpty();
        Files.delete(path());
        assertThat(file(1).load()).isEmpty();
    }

    @Test
    void shouldLoadTheTransactionsBeforeATornEnd() throws IOException {
        file(1).save(WAITING);
        Files.write(path(), new byte[] {1, 2, 3}, StandardOpenOption.APPEND);

        assertThat(file(1).load()).isEqualTo(WAITING);
    }

    @Test
    void shouldLeaveNoPartOfAFileWhereItCannotSave() throws IOException {
        Files.createDirectories(path().resolve("in the way"));

        file(1).save(WAITING);

        try (Stream<Path> files = Files.list(directory)) {
            assertThat(files).containsExactly(path());
        }
    }

    @Test
    void shouldNotReplaceWhatWasSavedLast() {
        MempoolFile file = file(1);
        file.saveLast(WAITING);

        file.save(List.of());

        assertThat(file.load()).isEqualTo(WAITING);
    }

    @Test
    void shouldSaveOnlyWhatChangedAndOneCopyAtATime() {
        List<List<Transaction>> saved = new ArrayList<>();
        Queue<Runnable> writes = new ArrayDeque<>();
        BackgroundWork slowDisk = new BackgroundWork() {
            @Override
            public <T> void compute(Supplier<T> work, Consumer<T> whenDone) {
                writes.add(() -> whenDone.accept(work.get()));
            }
        };
        long[] changes = {0};
        MempoolSaver saver = new MempoolSaver(slowDisk, () -> changes[0], () -> WAITING, saved::add);

        saver.saveIfChanged();
        assertThat(writes).as("nothing has come").isEmpty();

        changes[0]++;
        saver.saveIfChanged();
        saver.saveIfChanged();
        writes.remove().run();
        saver.saveIfChanged();
        assertThat(saved).containsExactly(WAITING);
        assertThat(writes).isEmpty();

        changes[0]++;
        saver.saveIfChanged();
        assertThat(writes).hasSize(1);
    }

    @Test
    void shouldSaveUnvalidatedTransactionsAgain() {
        MempoolRestore restore = new MempoolRestore();
        Queue<Runnable> writer = new ArrayDeque<>();
        List<Consumer<List<Admission>>> judges = new ArrayList<>();
        Transaction fresh = transfer(2, 0);

        restore.begin(WAITING, writer::add, (_, whenDone) -> judges.add(whenDone));
        assertThat(restore.with(List.of(fresh)))
                .as("before the writer comes to it")
                .containsExactly(fresh, WAITING.get(0), WAITING.get(1), WAITING.get(2));
        writer.remove().run();
        assertThat(restore.with(WAITING)).as("while signatures are checked").isEqualTo(WAITING);

        judges.removeFirst().accept(List.of());
        assertThat(restore.with(List.of(fresh))).containsExactly(fresh);
    }

    private Path path() {
        return directory.resolve("mempool.dat");
    }

    private MempoolFile file(int networkId) {
        return new MempoolFile(directory, networkId);
    }

    private static Transaction transfer(int sender, long nonce) {
        return NETWORK.transfer(sender, nonce, TestNetwork.account(9), 1, 1);
    }
}
