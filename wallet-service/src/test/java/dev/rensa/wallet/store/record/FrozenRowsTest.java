package dev.rensa.wallet.store.record;

import static dev.rensa.wallet.store.record.SampleTransfers.NETWORK;
import static dev.rensa.wallet.store.record.SampleTransfers.POINT;
import static dev.rensa.wallet.store.record.SampleTransfers.SHOP;
import static dev.rensa.wallet.store.record.SampleTransfers.TILL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.money.Amount;
import dev.rensa.service.books.BookPeriod;
import dev.rensa.wallet.asset.AssetChoice;
import dev.rensa.wallet.asset.ReceivedAssets;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.listing.PaymentFilter;
import dev.rensa.wallet.received.ReceivedPayment;
import dev.rensa.wallet.received.ReceivedState;
import dev.rensa.wallet.store.JdbcPaymentLists;
import dev.rensa.wallet.store.WalletDatabase;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.Transition;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The wallet must always read the rows in {@code released-forms/payments.sql}. Never change that file. The test does not
 * compare written bytes, because they depend on the version of zlib.
 */
class FrozenRowsTest {
    private WalletDatabase database;

    TestDatabase database(Path folder) {
        return TestDatabase.sqlite(folder);
    }

    @BeforeEach
    void insertRows(@TempDir Path folder) throws IOException {
        TestDatabase home = database(folder);
        database = SampleTransfers.open(home);
        try (InputStream file = getClass().getResourceAsStream("/released-forms/payments.sql")) {
            home.execute(new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toArray(String[]::new));
        }
    }

    @Test
    void shouldReadPaymentsAndEvents() {
        Map<Long, LogEntry> log = database.snapshot(sql -> EventLog.between(sql, 0, 1000));

        assertThat(database.query(TransferRows.SELECT + " ORDER BY id", TransferRows::readWithHistory))
                .containsExactly(sent(1, false), sent(2, true));
        assertThat(database.query(ReceivedRows.SELECT + " ORDER BY id", ReceivedRows::read))
                .containsExactly(received(1, false), received(2, true));
        assertThat(log).isEqualTo(events());
    }

    @Test
    void shouldFindPaymentsByFurtherTerms() {
        PaymentFilter filter = new PaymentFilter(
                NETWORK,
                List.of(),
                AssetChoice.only(POINT.id()),
                "further",
                null,
                sent(2, true).transfer().sender(),
                BookPeriod.ALWAYS);
        JdbcPaymentLists lists = new JdbcPaymentLists(database);

        assertThat(lists.transfers(filter, null, true, null, 9))
                .containsExactly(sent(2, true).transfer());
        assertThat(lists.received(filter, null, null, 9)).containsExactly(received(2, true));
    }

    @Test
    void shouldRefuseARecordWhoseRowWasChanged() {
        database.update("UPDATE sent SET memo = 'other'");

        assertThatThrownBy(() -> database.query(TransferRows.SELECT, TransferRows::read))
                .hasStackTraceContaining("damaged");
    }

    static StoredTransfer sent(int number, boolean ofAssets) {
        List<Transition> life = SampleTransfers.life(SampleTransfers.requested(number, ofAssets, "お茶"), 2L * number);
        return new StoredTransfer(life.getLast().after(), SampleTransfers.history(life));
    }

    static ReceivedPayment received(int number, boolean ofAssets) {
        ReceivedAssets assets = new ReceivedAssets(
                TransactionId.fromHex("dd".repeat(32)), Map.of(POINT.id(), POINT), SampleTransfers.operations("お茶"));
        return new ReceivedPayment(
                NETWORK,
                Hash.fromHex("%064x".formatted(number)),
                ofAssets ? ReceivedPayment.Kind.ASSETS : ReceivedPayment.Kind.PAYMENT,
                TILL,
                0,
                SHOP,
                sent(number, ofAssets).transfer().sender(),
                Amount.ofMon(ofAssets ? 0 : 500),
                "お茶",
                300,
                number,
                BlockHash.fromHex("bb".repeat(32)),
                4_000,
                ReceivedState.FINAL,
                5,
                0,
                ofAssets ? assets : null,
                null,
                null);
    }

    static Map<Long, LogEntry> events() {
        TransferId id = sent(1, false).transfer().id();
        ReceivedPayment payment = received(2, true);
        return Map.of(
                3L,
                new LogEntry.Sent(id, 0, TransferState.REQUESTED, false, true),
                255L,
                new LogEntry.Received(NETWORK, payment.id(), ReceivedStep.of(payment, 1), 5_000, true, false),
                256L,
                new LogEntry.Sent(id, 17, TransferState.FINAL, false, false));
    }
}
