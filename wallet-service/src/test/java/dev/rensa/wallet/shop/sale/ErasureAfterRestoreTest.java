package dev.rensa.wallet.shop.sale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.key.WalletExistsException;
import dev.rensa.wallet.key.WalletName;
import dev.rensa.wallet.shop.customer.Customers;
import java.nio.file.Path;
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
    void shouldGiveANewCustomerAnEmptyWalletWhenTheErasureOfALostWalletIsRepeated() {
        TestDatabase snapshot = cafe.snapshot();
        Wallet former = enrolWithPoints();
        cafe.shop.wallet.wallets().eraseName(former.id());
        restore(snapshot);

        cafe.shop.wallet.wallets().eraseName(former.id());

        Customers.Enrolled next = enrol();
        assertThat(keyOf(next.wallet())).isNotEqualTo(keyOf(former));
        assertThat(next.returned()).isFalse();
    }

    @Test
    void shouldBringBackTheLastOwnerOfAReferenceThatTheLedgerKnows() {
        TestDatabase snapshot = cafe.snapshot();
        Wallet first = enrolWithPoints();
        cafe.shop.wallet.wallets().eraseName(first.id());
        Wallet second = enrolWithPoints();
        cafe.shop.wallet.wallets().eraseName(second.id());
        Wallet last = enrolWithPoints();
        restore(snapshot);

        Wallet returned = enrol().wallet();

        assertThat(keyOf(returned)).isEqualTo(keyOf(last));
        cafe.shop.wallet.wallets().eraseName(returned.id());
        assertThat(keyOf(enrol().wallet())).isNotIn(keyOf(first), keyOf(second), keyOf(last));
    }

    @Test
    void shouldGiveAnEnrollerNoReferenceThatALostWalletHas() {
        TestDatabase snapshot = cafe.snapshot();
        Wallet shop = cafe.shop.wallet.createWallet("Shop", "08011112222");
        cafe.shop.carryOut(cafe.issuer, new AssetOperation.Issue(cafe.points.id(), keyOf(shop), Day.NEVER, 5, ""));
        cafe.sell("lost", 1, 0);
        restore(snapshot);

        assertThatThrownBy(this::enrol).isInstanceOf(WalletExistsException.class);
        assertThat(cafe.shop.wallet.wallets().find(shop.id())).isPresent();
    }

    private void restore(TestDatabase snapshot) {
        cafe.putBack(snapshot);
        cafe.shop.recover();
    }

    private Customers.Enrolled enrol() {
        return cafe.shop.customers.enrol(
                new WalletName("Customer", "08011112222"), Customers.Origin.ENROLLER, "key:desk");
    }

    private Wallet enrolWithPoints() {
        Wallet wallet = enrol().wallet();
        cafe.shop.carryOut(cafe.issuer, new AssetOperation.Issue(cafe.points.id(), keyOf(wallet), Day.NEVER, 5, ""));
        return wallet;
    }

    private static PublicKey keyOf(Wallet wallet) {
        return wallet.accounts().getFirst().key();
    }
}
