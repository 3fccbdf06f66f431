package dev.rensa.wallet.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.policy.AssetLimits;
import dev.rensa.wallet.policy.Policy;
import dev.rensa.wallet.policy.PolicyStore;
import dev.rensa.wallet.policy.PolicyStore.Claim;
import dev.rensa.wallet.policy.TestPolicies;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JdbcPolicyStoreTest {

    private static final PublicKey KEY = PublicKey.fromHex("11".repeat(32));

    private static final AssetDefinition POINT = new AssetDefinition(KEY, "POINT", "Points", 0, 0, 0, Set.of());
    private static final AssetDefinition YEN = new AssetDefinition(KEY, "YEN", "Yen", 2, 540, 0, Set.of());

    @TempDir
    Path directory;

    private TestDatabase home;
    private PolicyStore store;

    /** The same, as another process has it. */
    private PolicyStore other;

    TestDatabase database(Path home) {
        return TestDatabase.sqlite(home);
    }

    @BeforeEach
    void open() {
        home = database(directory);
        WalletDatabase database = home.open();
        WalletId id = new WalletId("till");
        new JdbcWalletStore(database)
                .add(
                        new Wallet(id, "till", null, 0, true, List.of(new Account(id, 0, KEY, 0, null))),
                        Optional.empty());
        store = new JdbcPolicyStore(database);
        other = new JdbcPolicyStore(home.open());
    }

    @Test
    void shouldKeepAPolicyAndReplaceIt() {
        assertThat(store.find("till")).isEmpty();

        store.save("till", new Policy(1L, 2L, 3L, Set.of(), Map.of()).withRecipients(Set.of(KEY)));
        assertThat(store.find("till")).contains(new Policy(1L, 2L, 3L, Set.of(), Map.of()).withRecipients(Set.of(KEY)));

        store.save("till", Policy.NONE);
        assertThat(store.find("till")).contains(Policy.NONE);
    }

    @Test
    void shouldNeverLetManyAtOnceTakeMoreThanTheDayHolds() throws Exception {
        store.save("till", TestPolicies.maxDay(100L));

        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Counted>> answers = IntStream.range(0, 40)
                    .mapToObj(i -> threads.submit(() -> count(i % 2 == 0 ? store : other, "name-" + i, 7, 1000, 0)))
                    .toList();
            int taken = 0;
            for (Future<Counted> answer : answers) {
                taken += answer.get() == Counted.YES ? 1 : 0;
            }
            assertThat(taken).isEqualTo(14);
        }
    }

    @Test
    void shouldNeverShowTheLimitsOfOnePolicyWithTheRecipientsOfAnother() throws Exception {
        Policy few = Policy.NONE.withRecipients(Set.of(KEY));
        Policy little = TestPolicies.maxTransfer(1L);
        store.save("till", few);
        AtomicBoolean done = new AtomicBoolean();

        try (var threads = Executors.newSingleThreadExecutor()) {
            Future<?> changes = threads.submit(() -> {
                for (int i = 0; i < 50; i++) {
                    other.save("till", i % 2 == 0 ? little : few);
                }
                done.set(true);
            });
            while (!done.get() && !changes.isDone()) {
                assertThat(store.find("till").orElseThrow()).isIn(few, little);
            }
            changes.get();
        }
    }

    @Test
    void shouldForgetWhatWasReleasedAndWhatIsADayOld() {
        store.save("till", TestPolicies.maxDay(100L));
        assertThat(count(store, "first", 100, 1000, 0)).isEqualTo(Counted.YES);
        assertThat(count(store, "second", 1, 1001, 0)).isEqualTo(Counted.BEYOND_THE_LIMIT);

        store.release("first");
        assertThat(count(store, "third", 100, 1002, 0)).isEqualTo(Counted.YES);
        assertThat(count(store, "fourth", 1, 2000, 1001)).isEqualTo(Counted.BEYOND_THE_LIMIT);

        assertThat(count(store, "fifth", 100, 2001, 1002)).isEqualTo(Counted.YES);
        assertThat(count(store, "sixth", Long.MAX_VALUE, 2002, 1002)).isEqualTo(Counted.BEYOND_THE_LIMIT);
    }

    @Test
    void shouldCountWhatIsAskedForAgainOnceWhileAnyOfTheCallsMayStillPromiseIt() {
        store.save("till", TestPolicies.maxDay(100L));
        assertThat(count(store, "name", 60, 1000, 0)).isEqualTo(Counted.YES);

        assertThat(count(other, "name", 60, 1001, 0)).isEqualTo(Counted.YES);
        assertThat(count(store, "else", 41, 1002, 0)).isEqualTo(Counted.BEYOND_THE_LIMIT);
        store.release("name");
        assertThat(count(store, "else", 41, 1003, 0)).isEqualTo(Counted.BEYOND_THE_LIMIT);
        other.release("name");

        assertThat(count(store, "else", 100, 1004, 0)).isEqualTo(Counted.YES);
    }

    @Test
    void shouldCountTheLargestSumOfAName() {
        store.save("till", TestPolicies.maxDay(100L));
        count(store, "name", 60, 1000, 0);

        assertThat(count(store, "name", 101, 1001, 0)).isEqualTo(Counted.SMALLER_BEFORE);
        assertThat(count(store, "name", 90, 1002, 0)).isEqualTo(Counted.YES);
        assertThat(count(store, "name", 60, 1003, 0)).isEqualTo(Counted.YES);

        assertThat(count(store, "else", 11, 1004, 0)).isEqualTo(Counted.BEYOND_THE_LIMIT);
        assertThat(count(store, "else", 10, 1005, 0)).isEqualTo(Counted.YES);
    }

    @Test
    void shouldKeepTheAssetsOfAPolicyUnlessTheyAreReplaced() {
        List<AssetLimits> assets =
                List.of(new AssetLimits(POINT, 0L, null, Long.MAX_VALUE), new AssetLimits(YEN, null, 5L, null));
        store.save("till", Policy.NONE.withRecipients(Set.of(KEY)).withAssets(assets));
        assertThat(other.find("till"))
                .contains(Policy.NONE.withRecipients(Set.of(KEY)).withAssets(assets));

        other.saveKeepingAssets("till", TestPolicies.maxDay(1L));
        assertThat(store.find("till")).contains(TestPolicies.maxDay(1L).withAssets(assets));

        other.save("till", Policy.NONE);
        assertThat(store.find("till")).contains(Policy.NONE);
    }

    @Test
    void shouldCountCoinsAndEachAssetApartAndAllOrNone() {
        store.save("till", TestPolicies.maxDay(100L));
        List<Claim> first =
                List.of(new Claim("a", null, 60, 100), new Claim("b", POINT, 60, 100), new Claim("c", YEN, 100, 100));
        assertThat(store.count("till", first, 1000, 0)).isEmpty();
        assertThat(other.count("till", first, 1000, 0)).isEmpty();
        Claim coins = new Claim("d", null, 40, 100);
        Claim points = new Claim("e", POINT, 40, 100);
        Claim yen = new Claim("f", YEN, 1, 100);

        assertThat(store.count("till", List.of(coins, points, yen), 1001, 0))
                .contains(new PolicyStore.Excess(yen, false));

        assertThat(store.count("till", List.of(new Claim("g", null, 40, 100), new Claim("h", POINT, 40, 100)), 1002, 0))
                .isEmpty();
        assertThat(store.count("till", List.of(points), 1003, 0)).isPresent();
    }

    @Test
    void shouldAddUpTheDayAgainOnlyAfterAnOlderVersionHasCounted() {
        store.save("till", TestPolicies.maxDay(100L));
        store.count("till", List.of(new Claim("a", null, 10, 100), new Claim("b", POINT, 7, 100)), 1000, 0);
        home.execute("INSERT INTO policy_spend (id, wallet_id, at, cost, holders) VALUES ('old', 'till', 1001, 50, 1)");
        count(store, "c", 5, 1002, 0);
        assertThat(store.counted("till", null, 0)).as("no row is read").isEqualTo(15);

        home.execute("UPDATE policy SET changes = changes + 1");
        assertThat(store.counted("till", null, 0)).isEqualTo(65);
        assertThat(count(store, "d", 36, 1003, 0)).isEqualTo(Counted.BEYOND_THE_LIMIT);
        assertThat(store.counted("till", null, 1000)).isEqualTo(55);
        assertThat(store.counted("till", POINT.id(), 0)).isEqualTo(7);
        store.release("b");
        assertThat(store.counted("till", POINT.id(), 0)).isZero();
    }

    @Test
    void shouldGiveConcurrentReadersTheSumsOfTheirOwnLimits() {
        store.save("till", TestPolicies.maxDay(100L));
        store.count("till", List.of(new Claim("a", null, 10, 100), new Claim("b", POINT, 7, 100)), 1000, 0);

        Set<List<Long>> sums = LongStream.range(0, 64)
                .boxed()
                .gather(Gatherers.mapConcurrent(
                        64,
                        since -> List.of(
                                store.counted("till", null, since),
                                store.counted("till", POINT.id(), since),
                                store.counted("another", POINT.id(), since))))
                .collect(Collectors.toSet());

        assertThat(sums).containsExactly(List.of(10L, 7L, 0L));
    }

    /** Counts coins against a limit of 100 mon. */
    private static Counted count(PolicyStore by, String name, long cost, long nowMillis, long sinceMillis) {
        return by.count("till", List.of(new Claim(name, null, cost, 100)), nowMillis, sinceMillis)
                .map(excess -> excess.smallerBefore() ? Counted.SMALLER_BEFORE : Counted.BEYOND_THE_LIMIT)
                .orElse(Counted.YES);
    }

    private enum Counted {
        YES,
        BEYOND_THE_LIMIT,
        SMALLER_BEFORE
    }
}
