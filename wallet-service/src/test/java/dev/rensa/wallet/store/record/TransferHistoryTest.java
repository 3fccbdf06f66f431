package dev.rensa.wallet.store.record;

import static dev.rensa.wallet.store.record.SampleTransfers.REPLICA;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Signature;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.store.JdbcTransferFeed;
import dev.rensa.wallet.store.JdbcTransferStore;
import dev.rensa.wallet.store.WalletDatabase;
import dev.rensa.wallet.transfer.Notice;
import dev.rensa.wallet.transfer.NoticeType;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferFeed;
import dev.rensa.wallet.transfer.TransferNotice;
import dev.rensa.wallet.transfer.Transition;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Histories and events are derived from a row that changes. They must still tell each step as it was. */
class TransferHistoryTest {
    private WalletDatabase database;
    private JdbcTransferStore store;

    TestDatabase database(Path folder) {
        return TestDatabase.sqlite(folder);
    }

    @BeforeEach
    void open(@TempDir Path folder) {
        database = SampleTransfers.open(database(folder));
        store = new JdbcTransferStore(database);
    }

    /** Sixteen transfers share statements on PostgreSQL, and their events cross a boundary of the log's rows. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 18})
    void shouldKeepEachStepWhenNonceTransactionAndBlockChange(int stepsPerCommit) {
        List<List<Transition>> lives = IntStream.range(0, 16)
                .mapToObj(n -> SampleTransfers.life(SampleTransfers.requested(n, n % 2 == 0, "tea"), 2L * n))
                .toList();
        List<Transition> recorded = new ArrayList<>();

        for (int done = stepsPerCommit; done <= lives.getFirst().size(); done += stepsPerCommit) {
            List<Transition> commit = new ArrayList<>();
            for (List<Transition> life : lives) {
                commit.addAll(life.subList(done - stepsPerCommit, done));
            }
            store.record(REPLICA, commit);
            recorded.addAll(commit);

            for (List<Transition> life : lives) {
                Transfer expected = life.get(done - 1).after();
                assertThat(store.find(expected.id())).contains(expected);
                assertThat(store.history(expected.id())).isEqualTo(SampleTransfers.history(life.subList(0, done)));
            }
            assertThat(events())
                    .map(notice -> ((TransferNotice) notice).event())
                    .isEqualTo(SampleTransfers.history(recorded));
        }
        assertThat(events()).map(Notice::name).doesNotHaveDuplicates();
    }

    @Test
    void shouldKeepTheOperationsOfEarlierEventsWhenALostTransferIsSignedAgain() {
        Transfer requested = SampleTransfers.requested(1, true, "tea");
        List<Transition> life = SampleTransfers.life(requested, 0);
        store.record(REPLICA, life);
        Transfer transfer = life.getLast().after();

        for (int line = 0; line < 2; line++) {
            List<Notice> before = events();
            List<AssetOperation> paid = SampleTransfers.operations("first").subList(line, line + 1);
            Transaction again =
                    AssetBody.of(0, transfer.sender(), 1, paid).withSignature(Signature.of(new byte[Signature.LENGTH]));
            transfer = transfer.mined(again, 20 + line, BlockHash.ZERO, 8_000).withFormer(List.of());
            store.record(REPLICA, List.of(new Transition(transfer, "wallet", "mined again", null)));

            assertThat(events().subList(0, before.size())).isEqualTo(before);
            Order.Assets shown = (Order.Assets) ((TransferNotice) events().getLast()).order();
            assertThat(shown.operations().plan()).isEqualTo(paid);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepTheTransactionAndTheReasonOfEachEvent(boolean ofAssets) {
        List<Transition> life = SampleTransfers.life(SampleTransfers.requested(1, ofAssets, "tea"), 0);

        life.forEach(step -> store.record(REPLICA, List.of(step)));

        assertThat(events()).map(TransferNotice.class::cast).zipSatisfy(life, (notice, step) -> {
            Transfer then = step.after();
            assertThat(notice.reasonCode()).isEqualTo(then.reasonCode());
            assertThat(notice.paid())
                    .isEqualTo(
                            then.minedIn() == null
                                    ? null
                                    : new TransferNotice.Paid(
                                            then.transaction().id(),
                                            then.transaction().fee()));
        });
    }

    /** Damaged rows show which ones are read. */
    @Test
    void shouldReadOnlyTheWantedEventOfALongLog() {
        store.record(REPLICA, SampleTransfers.life(SampleTransfers.requested(1, false, "tea"), 0));
        JdbcTransferFeed feed = new JdbcTransferFeed(database);
        long last = feed.last();
        store.record(REPLICA, SampleTransfers.life(SampleTransfers.requested(2, false, "tea"), 2));
        database.update("UPDATE event_log SET entries = ? WHERE first_seq > ?", new byte[] {7}, last);

        assertThat(feed.after(last - 1, TransferFeed.Filter.ALL, 1).notices())
                .map(Notice::sequence)
                .containsExactly(last);
    }

    /** The memo's column is part of the dictionary, so a text that the database changes would make the row unreadable. */
    @Test
    void shouldReadAndRewriteRowsWithOddMemos() {
        int number = 0;
        for (String memo :
                List.of("", " a ", "\0", "a\0b", "注文 😀", "007", "'\\x00%\r\n", "\ufeffa", "\uffff", "a\ud83d")) {
            for (boolean ofAssets : List.of(false, true)) {
                Transfer requested = SampleTransfers.requested(++number, ofAssets, memo);

                store.record(REPLICA, List.of(new Transition(requested, "client", "accepted", null)));
                store.record(
                        REPLICA, List.of(new Transition(requested.reserved(number, 1), "wallet", "reserved", null)));

                assertThat(store.find(requested.id()).orElseThrow().order().memo())
                        .isEqualTo(new String(memo.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8));
            }
        }
    }

    private List<Notice> events() {
        return new JdbcTransferFeed(database)
                .after(0, new TransferFeed.Filter(null, null, Set.of(NoticeType.values())), 1000)
                .notices();
    }
}
