package dev.rensa.wallet.shop.sale;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.key.WalletName;
import dev.rensa.wallet.shop.customer.Customers;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The ledger does not record an erasure, so a restore can undo one. The fixture copies only SQLite databases. */
class ErasureAfterRestoreTest {

    private Cafe cafe;

    @BeforeEach
    void open(@TempDir Path directory) {
        cafe = new Cafe(TestDatabase.sqlite(directory), directory);
    }

    @AfterEach
    void close() {
        cafe.close();
    }

    @Test
    void shouldFindTheNextCustomerWhenTheErasureIsRepeatedAfterARestore() {
        WalletName shared = new WalletName("Customer", "08011112222");
        Supplier<Wallet> enrol = () -> cafe.shop
                .customers
                .enrol(shared, Customers.Origin.ENROLLER, "key:desk")
                .wallet();
        cafe.shop.customers.enrol(new WalletName("First", "09012345678"), Customers.Origin.ENROLLER, "key:desk");
        TestDatabase snapshot = cafe.snapshot();
        Wallet former = enrol.get();
        cafe.shop.carryOut(cafe.issuer, new AssetOperation.Issue(cafe.points.id(), keyOf(former), Day.NEVER, 5, ""));
        cafe.shop.wallet.wallets().eraseName(former.id());
        Wallet next = enrol.get();
        cafe.putBack(snapshot);
        cafe.shop.recover();

        assertThat(enrol.get().id()).isEqualTo(former.id());
        cafe.shop.wallet.wallets().eraseName(former.id());

        assertThat(keyOf(enrol.get())).isEqualTo(keyOf(next));
    }

    private static PublicKey keyOf(Wallet wallet) {
        return wallet.accounts().getFirst().key();
    }
}
