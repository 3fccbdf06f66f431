package dev.rensa.wallet.store.record;

import static dev.rensa.wallet.store.record.SampleTransfers.NETWORK;
import static dev.rensa.wallet.store.record.SampleTransfers.REPLICA;
import static dev.rensa.wallet.store.record.SampleTransfers.TILL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.listing.TransferIndex;
import dev.rensa.wallet.store.JdbcTransferIndex;
import dev.rensa.wallet.store.JdbcTransferStore;
import dev.rensa.wallet.store.JdbcWalletStore;
import dev.rensa.wallet.store.WalletDatabase;
import dev.rensa.wallet.transfer.RequestNote;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.Transition;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The notes of requests, and the way from a transaction to its transfer. */
class TransferIndexTest {
    private static final RequestNote NOTE =
            new RequestNote("注文 4711", Map.of("room", "12", "guest", ""), "ab".repeat(16));

    private WalletDatabase database;
    private JdbcTransferStore store;
    private JdbcTransferIndex index;

    TestDatabase database(Path folder) {
        return TestDatabase.sqlite(folder);
    }

    @BeforeEach
    void open(@TempDir Path folder) {
        database = SampleTransfers.open(database(folder));
        store = new JdbcTransferStore(database);
        index = new JdbcTransferIndex(database);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldFindATransferByItsTransactionAndByItsReference(boolean ofAssets) {
        Transfer paid = pay(ofAssets);
        TransactionId id = paid.transaction().id();
        TransactionId samePrefix = TransactionId.fromHex(id.toHex().substring(0, 8) + "0".repeat(56));
        TransferIndex.Signed signed = new TransferIndex.Signed(id, 10L, paid.id(), TILL, "key 1", NOTE);

        assertThat(index.byTransactions(NETWORK, List.of(id))).isEqualTo(Map.of(id, signed));
        assertThat(index.byTransactions(NETWORK, List.of(samePrefix))).isEmpty();
        assertThat(index.byTransactions(BlockHash.ZERO, List.of(id))).isEmpty();
        assertThat(index.byReference(NETWORK, List.of("till"), "注文 4711", 9)).containsExactly(signed);
        assertThat(index.byReference(NETWORK, List.of("other"), "注文 4711", 9)).isEmpty();
    }

    @Test
    void shouldFindATransferByATransactionThatItHasReplaced() {
        List<Transition> life = SampleTransfers.life(noted(false), 0);
        Transaction first = life.get(5).after().transaction();
        store.record(REPLICA, life.subList(0, 6));

        store.record(REPLICA, List.of(new Transition(life.get(6).after(), "client", "raised", first)));

        assertThat(index.byTransactions(NETWORK, List.of(first.id())).values())
                .extracting(TransferIndex.Signed::note)
                .containsExactly(NOTE);
    }

    @Test
    void shouldAddTheTransfersOfAnEarlierRelease() {
        List<TransactionId> paid = List.of(pay(false).transaction().id());
        database.update("UPDATE sent SET transaction_prefix = NULL");

        assertThat(index.addEarlier()).isFalse();

        assertThat(index.byTransactions(NETWORK, paid)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"till", "payee"})
    void shouldEraseANoteWithItsPayerOrItsPayee(String wallet) {
        WalletId payee = new WalletId("payee");
        JdbcWalletStore wallets = new JdbcWalletStore(database);
        wallets.add(
                new Wallet(
                        payee, "payee", null, 1, false, List.of(new Account(payee, 0, SampleTransfers.SHOP, 2, null))),
                Optional.of("sealed"));
        Transfer paid = pay(false);
        for (PublicKey recipient : List.of(SampleTransfers.SHOP, PublicKey.fromHex("77".repeat(32)))) {
            database.update(
                    "INSERT INTO approval (id, network, wallet_id, request, request_hash, state, requested_by, created_at, reference)"
                            + " VALUES (?, 'n', ?, ?, 'h', 'awaiting-approval', 'a', 1, 'Hanako')",
                    recipient.equals(SampleTransfers.SHOP) ? "to-payee" : "to-other",
                    paid.wallet().value(),
                    "{\"recipient\":\"" + new Address("rns", recipient) + "\"}");
        }

        wallets.eraseName(new WalletId(wallet), "erased", null);

        assertThat(database.query("SELECT id FROM approval WHERE reference IS NOT NULL", row -> row.getString(1)))
                .isEqualTo(wallet.equals("payee") ? List.of("to-other") : List.of());
        assertThat(store.find(paid.id()).orElseThrow().request().note())
                .isEqualTo(new RequestNote(null, Map.of(), NOTE.traceId()));
    }

    private Transfer pay(boolean ofAssets) {
        List<Transition> life = SampleTransfers.life(noted(ofAssets), 0);
        life.forEach(step -> store.record(REPLICA, List.of(step)));
        return life.getLast().after();
    }

    private static Transfer noted(boolean ofAssets) {
        Transfer plain = SampleTransfers.requested(1, ofAssets, "tea");
        Transfer.Request it = plain.request();
        return new Transfer(
                plain.id(),
                plain.payer(),
                new Transfer.Request(it.kind(), it.order(), it.idempotencyKey(), it.hash(), it.mark(), 1_000, NOTE),
                plain.status(),
                plain.signing(),
                null);
    }
}
