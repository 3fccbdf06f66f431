package dev.rensa.wallet.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.store.JdbcPolicyStore;
import dev.rensa.wallet.store.JdbcWalletStore;
import dev.rensa.wallet.store.WalletDatabase;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpendingRulesTest {

    private static final PublicKey KEY = PublicKey.fromHex("11".repeat(32));
    private static final WalletId ID = new WalletId("till");
    private static final Wallet TILL = new Wallet(ID, "till", null, 0, true, List.of(new Account(ID, 0, KEY, 0, null)));

    private static final Policy POLICY = TestPolicies.maxDay(100L);

    @TempDir
    Path directory;

    private SpendingRules rules;

    @BeforeEach
    void open() {
        WalletDatabase database = TestDatabase.sqlite(directory).open();
        new JdbcWalletStore(database).add(TILL, Optional.empty());
        JdbcPolicyStore policies = new JdbcPolicyStore(database);
        policies.save("till", POLICY);
        rules = new SpendingRules(policies, Clock.systemUTC());
    }

    @Test
    void shouldLetARequestPassAgainThatIsStillUnderWayThoughTheDayHoldsOnlyOne() {
        String name = SpendingRules.name("network", "till", "order-1", "hash");
        assertThat(rules.pass("till", POLICY, payment(100), false, name)).isNotEmpty();

        assertThat(rules.pass("till", POLICY, payment(100), false, name)).isNotEmpty();

        assertRefused(1, SpendingRules.name("network", "till", "order-2", "hash"), "day-limit");
    }

    @Test
    void shouldAskForPatienceWhereTheSameCostsMoreByNow() {
        String name = SpendingRules.name("network", "till", "order-1", "hash");
        rules.pass("till", POLICY, payment(100), false, name);

        assertRefused(101, name, "busy");
    }

    private void assertRefused(long mon, String name, String code) {
        assertThatThrownBy(() -> rules.pass("till", POLICY, payment(mon), false, name))
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        e -> assertThat(e.problem().code()).isEqualTo(code));
    }

    private static Spending payment(long mon) {
        return new Spending(KEY, Amount.ofMon(mon), Amount.ZERO);
    }
}
