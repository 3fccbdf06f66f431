package dev.rensa.wallet.shop.sale;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetOperation.Revoke;
import dev.rensa.wallet.asset.Placeholders;
import dev.rensa.wallet.fixture.TestClock;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.payment.BenchOrders;
import dev.rensa.wallet.policy.SpendingRules;
import dev.rensa.wallet.store.JdbcPolicyStore;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferState;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How the ledger names the shop that gave points. */
class ShopMarkStoryTest {

    private static final String MARK = " shop:" + Cafe.BAKERY.toHex() + ".2b7a2a0c";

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
    void shouldMarkEarnedPointsAndTheIssuersOwnRevocationOfThem() {
        Transfer earning = transfer(cafe.sell("shop:22", 0, 9).earning());
        Revoke revoke = new Revoke(
                cafe.points.id(), cafe.hanako.key(), earning.transaction().id(), Day.NEVER, 2, "a mistake");

        Transfer revocation = order(revoke, "revoke");

        assertThat(earning.paidOperations().getFirst().memo()).isEqualTo("shop:22" + MARK);
        assertThat(((Order.Assets) revocation.order())
                        .operations()
                        .plan()
                        .getFirst()
                        .memo())
                .isEqualTo("a" + MARK + " mistake");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNotGiveAgainWhatWasGivenWithoutAMark(boolean isForgotten) {
        TestDatabase before = cafe.snapshot();
        WalletBench wallet = cafe.shop.wallet;
        Issue issue = new Issue(cafe.points.id(), cafe.hanako.key(), Placeholders.DEFAULT_LAST_DAY, 9, "1");
        String key = "earn " + Sale.id(cafe.chain.network(), Cafe.BAKERY, "1");
        Transfer given = order(issue, key);
        wallet.runUntil(() -> wallet.isIn(given, TransferState.FINAL));
        if (isForgotten) {
            cafe.putBack(before);
            cafe.shop.recover();
        }

        assertThat(cafe.sell("1", 0, 9).earning().isFinal()).isTrue();

        assertThat(cafe.balance()).isEqualTo(509);
    }

    private Transfer order(AssetOperation operation, String key) {
        WalletBench wallet = cafe.shop.wallet;
        return BenchOrders.of(wallet, new SpendingRules(new JdbcPolicyStore(wallet.database()), new TestClock()))
                .order(cafe.issuer, List.of(operation), operation.memo(), key, "local")
                .transfer();
    }

    private Transfer transfer(SaleStep step) {
        return cafe.shop.wallet.store().find(step.transfer()).orElseThrow();
    }
}
