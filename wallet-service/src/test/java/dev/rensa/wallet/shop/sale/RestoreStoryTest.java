package dev.rensa.wallet.shop.sale;

import static dev.rensa.wallet.shop.sale.Cafe.assertAccepted;
import static dev.rensa.wallet.shop.sale.Cafe.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.mnemonic.Mnemonic;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetOperation.Redeem;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.wallet.asset.Placeholders;
import dev.rensa.wallet.fixture.AssetClient;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.ShopBench;
import dev.rensa.wallet.fixture.TestClock;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.MasterSecret;
import dev.rensa.wallet.key.TypedReference;
import dev.rensa.wallet.key.Vault;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.key.WalletExistsException;
import dev.rensa.wallet.key.WalletName;
import dev.rensa.wallet.key.WalletQuery;
import dev.rensa.wallet.node.AccountViews;
import dev.rensa.wallet.shop.card.CardCode;
import dev.rensa.wallet.shop.customer.Customers;
import dev.rensa.wallet.shop.customer.Customers.Origin;
import dev.rensa.wallet.shop.customer.ErasedCustomers;
import dev.rensa.wallet.shop.store.JdbcCardStore;
import dev.rensa.wallet.store.JdbcForgottenStore;
import dev.rensa.wallet.store.JdbcPayoutStore;
import dev.rensa.wallet.store.WalletDatabase;
import dev.rensa.wallet.transfer.Payout;
import dev.rensa.wallet.transfer.TransferRefusedException;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.dbrestore.ForgottenStore;
import dev.rensa.wallet.transfer.recovery.RecoveryPhase;
import dev.rensa.wallet.transfer.recovery.RecoveryWait;
import dev.rensa.wallet.transfer.writer.PaidRequests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The database goes back, and the ledger has newer customers and sales. */
@Tag("slow")
class RestoreStoryTest {

    private static final String PASSPHRASE = "a long passphrase";

    @TempDir
    Path directory;

    private Cafe cafe;
    private Seller neighbour;
    private TestDatabase snapshot;

    @BeforeEach
    void open() {
        cafe = new Cafe(TestDatabase.sqlite(directory), directory);
        neighbour = cafe.till(Cafe.BAKERY, "till 2", 1_000, 100);
        cafe.shop.register(cafe.till);
        cafe.shop.register(neighbour);
        snapshot = cafe.snapshot();
    }

    @AfterEach
    void close() {
        cafe.close();
    }

    @Test
    void shouldBringBackSalesWithTheirTillsDaysAndRefunds() {
        Seller newer = cafe.till(Cafe.BAKERY, "till 3", 1_000, 100);
        cafe.shop.sales.charge(cafe.request(neighbour, "next-door", 7, 0));
        cafe.shop.sales.charge(cafe.request(newer, "newer-till", 3, 0));
        cafe.sell("both", 120, 10);
        cafe.sell("spends", 30, 0);
        cafe.sell("earns", 0, 80);
        cafe.undo("both", 60L, null, "half");
        cafe.shop.carryOut(cafe.hanako, new Redeem(cafe.points.id(), Cafe.BAKERY, Placeholders.NO_LOT, 1, "no-sale"));
        Day day = cafe.today();
        DayTotals totals = cafe.totals();
        cafe.passDays(1);

        restore();

        assertThat(cafe.totals(cafe.till, day)).isEqualTo(totals);
        assertThat(cafe.totals(neighbour, day).spent()).isEqualTo(7);
        assertThat(cafe.shop.store.used(new SaleStore.Tally(cafe.till, cafe.points.id(), day, LimitKind.EARN)))
                .isEqualTo(90);
        assertRefused("unknown-order", () -> cafe.sale("no-sale"));
        assertRefused("other-till", () -> cafe.sale("next-door"));
        assertRefused("order-undone", () -> cafe.charge("both", 120, 10));
        assertAccepted(() -> cafe.shop.sales.charge(cafe.request(newer, "newer-till", 3, 0)));
        List.of("both", "spends", "earns", "newer-till").forEach(order -> cafe.undo(order, null, null, null));
        assertThat(cafe.balance()).isEqualTo(500 - 7 - 1);
    }

    @Test
    void shouldMakeAReturnedSaleFinalWithoutANewBlock() {
        cafe.sell("1", 30, 0);
        cafe.putBack(snapshot);
        cafe.shop.wallet.round();
        cafe.shop.returning.round();
        // The check for stalled transfers finds the block first, as it does if the sale returns during a round.
        cafe.shop.runUntil(() -> cafe.shop
                .wallet
                .engine()
                .writer()
                .call(cafe.sale("1").terms().network(), state -> {
                    state.open().all().stream()
                            .filter(each -> each.state().isUnderWay())
                            .forEach(state.unchecked()::remove);
                    return state.open().all().stream().anyMatch(each -> each.state() == TransferState.MINED);
                }));

        cafe.shop.wallet.round();

        assertThat(cafe.sale("1").spending().isFinal()).isTrue();
    }

    @Test
    void shouldBringBackADebtWhoseUndoMovedNoPoints() {
        cafe.sell("1", 0, 80);
        cafe.sell("2", 580, 0);
        cafe.undo("1", null, null, null);
        DayTotals totals = cafe.totals();

        restore();

        assertThat(cafe.totals()).isEqualTo(totals);
        cafe.undo("2", null, null, null);
        assertThat(cafe.lots()).isEqualTo(Map.of(cafe.soon, 100L, Day.NEVER, 400L));
    }

    @Test
    void shouldReadADebtBeforeItsSettlement() {
        String id = cafe.sell("1", 0, 80).terms().id();
        cafe.sell("2", 580, 0);
        TestDatabase withSales = cafe.database.copyTo(directory.resolve("with-sales"));
        cafe.undo("1", null, 30L, "part");
        cafe.undo("2", 10L, null, "settles");
        cafe.putBack(withSales);

        var _ = cafe.shop.refunds.reconcile(id);
        cafe.shop.runUntil(() -> cafe.sale("1").refunds().size() == 2);

        assertThat(cafe.refund("1", null, 30L, "part").repeated()).isTrue();
        assertThat(cafe.sale("1").owed()).isEqualTo(20);
    }

    @Test
    void shouldReadTheRefundsOfOneBlockInTheirOrder() {
        cafe.sell("1", 0, 80);
        cafe.sell("2", 580, 0);
        long height = cafe.chain.height();
        List<String> keys =
                IntStream.range(0, 7).mapToObj(part -> "part " + part).toList();
        keys.forEach(key -> cafe.undo("1", null, 10L, key));
        List<Transaction> lost = cafe.chain.blocks().stream()
                .filter(block -> block.height() > height)
                .flatMap(block -> block.transactions().stream())
                .toList();
        cafe.chain.goBackTo(height);
        cafe.chain.submit(lost);
        assertThat(cafe.chain.mine().transactions()).hasSameSizeAs(keys);

        restore();

        assertThat(cafe.sale("1").refunds())
                .map(SaleRefund::kept)
                .hasSameSizeAs(keys)
                .containsOnly(10L);
        assertThat(keys).allMatch(key -> cafe.refund("1", null, 10L, key).repeated());
        assertThat(cafe.sale("1").owed()).isEqualTo(70);
    }

    @Test
    void shouldBringBackADividedSale() {
        for (int batch = 0; batch < 2; batch++) {
            int first = cafe.today().number() + 2 + 60 * batch;
            cafe.shop.carryOut(
                    cafe.issuer,
                    IntStream.range(first, first + 60)
                            .mapToObj(day -> new Issue(cafe.points.id(), cafe.hanako.key(), new Day(day), 1, ""))
                            .toArray(AssetOperation[]::new));
        }
        Map<Day, Long> lots = cafe.lots();
        cafe.sell("1", 620, 5);

        restore();

        assertThat(cafe.sale("1").parts()).hasSizeGreaterThan(1);
        assertThat(cafe.balance()).isEqualTo(5);
        cafe.undo("1", null, null, null);
        assertThat(cafe.lots()).isEqualTo(lots);
    }

    @Test
    void shouldGivePromisedPointsOnceIfTheTillRepeatsTheSale() {
        cafe.charge("1", 120, 5);
        cafe.shop.wallet.runUntil(() -> cafe.sale("1").spending().isFinal());
        restore();

        assertRefused("till-limit", () -> cafe.charge("1", 120, 101));
        cafe.sell("1", 120, 5);
        cafe.sell("1", 120, 5);

        assertRefused("order-taken", () -> cafe.charge("1", 120, 6));
        assertThat(cafe.balance()).isEqualTo(385);
        assertThat(cafe.totals().earned()).isEqualTo(5);
    }

    @Test
    void shouldBringBackACustomerWithHerSales() {
        Customers.Enrolled first = enrol("1001", Origin.ENROLLER);
        CardCode lost = cardOf(first);
        sell("welcome", lost, 0, 90);
        sell("bread", lost, 20, 2);
        DayTotals totals = cafe.totals();
        restore();

        Customers.Enrolled again = enrol("1001", Origin.ENROLLER);
        cafe.shop.recover();

        assertThat(List.of(first.returned(), again.returned())).containsExactly(false, true);
        assertThat(again.wallet().id()).isEqualTo(first.wallet().id());
        assertThat(cafe.totals()).isEqualTo(totals);
        assertRefused("unknown-card", () -> sell("bread", lost, 20, 2));
        sell("bread", cardOf(again), 20, 2);
        cafe.undo("bread", null, null, null);
        assertThat(cafe.shop.lots(keyOf(first), cafe.points.id()).values()).containsExactly(90L);
    }

    @Test
    void shouldNeitherIssueAMoveInAgainNorOpenItToEnrollers() {
        List<AssetOperation> lines = Stream.of("1", "2")
                .<AssetOperation>map(reference ->
                        new Issue(cafe.points.id(), keyOf(enrol(reference, Origin.ADMINISTRATOR)), Day.NEVER, 70, ""))
                .toList();
        moveIn(lines);
        restore();

        assertThatThrownBy(() -> enrol("1", Origin.ENROLLER)).isInstanceOf(WalletExistsException.class);
        Wallet taken =
                cafe.shop.wallet.wallets().list(WalletQuery.ofReference("1")).getFirst();
        assertThat(new JdbcCardStore(cafe.shop.wallet.database()).isOpenToEnrollers(taken.id()))
                .isFalse();
        PublicKey second = keyOf(enrol("2", Origin.ADMINISTRATOR));
        assertRefused("idempotency-key-reused", () -> moveIn(lines.subList(1, 2)));
        moveIn(lines);
        assertThat(cafe.shop.lots(second, cafe.points.id())).isEqualTo(Map.of(Day.NEVER, 70L));
    }

    @Test
    void shouldRepeatALostMoveInWithTheAccountOfAnErasedCustomer() {
        List<String> references = List.of("1", "2", "3");
        List<Customers.Enrolled> customers = references.stream()
                .map(reference -> enrol(reference, Origin.ADMINISTRATOR))
                .toList();
        List<AssetOperation> lines = customers.stream()
                .<AssetOperation>map(customer -> new Issue(cafe.points.id(), keyOf(customer), Day.NEVER, 70, ""))
                .toList();
        moveIn(lines);
        restore();
        WalletBench wallet = cafe.shop.wallet;
        wallet.wallets().eraseName(customers.get(1).wallet().id());
        PublicKey former = keyOf(customers.get(1));

        assertThat(paidBy("another table", references)).isEmpty();
        assertThat(paidBy("move-in", references)).isEqualTo(Map.of("2", former));
        moveIn(lines);

        assertThat(paidBy("move-in", references)).isEqualTo(Map.of("2", former));
        assertThat(cafe.shop.lots(former, cafe.points.id())).isEqualTo(Map.of(Day.NEVER, 70L));
    }

    @Test
    void shouldNotTakeTheLostSuccessorOfAnErasedCustomerForThatCustomer() {
        cafe.shop
                .wallet
                .wallets()
                .eraseName(enrol("7", Origin.ADMINISTRATOR).wallet().id());
        cafe.shop
                .wallet
                .wallets()
                .eraseName(enrol("8", Origin.ENROLLER).wallet().id());
        snapshot = cafe.database.copyTo(directory.resolve("after-the-erasures"));
        moveIn(List.of(new Issue(cafe.points.id(), keyOf(enrol("7", Origin.ADMINISTRATOR)), Day.NEVER, 70, "")));
        restore();

        assertThat(paidBy("move-in", List.of("7"))).isEmpty();
        assertThat(erasedCustomers().isVacant("7")).isFalse();
        assertThat(erasedCustomers().isVacant("8")).as("a desk's customer").isTrue();
    }

    @Test
    void shouldNotGiveACorrectedLineTheAccountOfAnErasedCustomer() {
        Customers.Enrolled mistyped = enrol("3001", Origin.ADMINISTRATOR);
        moveIn(List.of(new Issue(cafe.points.id(), keyOf(mistyped), Day.NEVER, 70, "")));
        cafe.shop.wallet.wallets().eraseName(mistyped.wallet().id());

        assertThat(paidBy("move-in", List.of("3010"))).isEmpty();
        assertThat(paidBy("move-in", List.of("3001"))).containsOnlyKeys("3001");
    }

    @Test
    void shouldKnowAnErasedWalletWhoseKeysDoNotFollowFromItsReference() {
        Wallet imported = importWords("1");
        Wallet guarded = cafe.shop
                .wallet
                .newWallets()
                .create(new WalletName("Ren", "2"), 12, PASSPHRASE.toCharArray(), "key:admin")
                .wallet();
        snapshot = cafe.database.copyTo(directory.resolve("before-the-import"));
        moveIn(List.of(issueTo(imported), issueTo(guarded)));
        Map<String, PublicKey> former = Map.of("1", keyOf(imported), "2", keyOf(guarded));

        erase(imported, guarded);
        assertThat(erasedCustomers().isVacant("1")).isTrue();
        assertThat(erasedCustomers().isVacant("2")).isTrue();
        assertThat(paidBy("move-in", List.of("1", "2"))).isEqualTo(former);

        restore();
        erase(imported, guarded);
        enrol("2", Origin.ADMINISTRATOR);
        assertThat(paidBy("move-in", List.of("1", "2"))).isEqualTo(former);
    }

    @Test
    void shouldFindAWalletThatAnEarlierReleaseHasErasedByItsLineInTheStoredPayout() {
        Wallet imported = importWords("1");
        moveIn(List.of(issueTo(imported)));
        WalletDatabase database = cafe.shop.wallet.database();
        database.update(
                "UPDATE wallet SET reference = NULL WHERE id = ?", imported.id().value());
        database.update(
                "INSERT INTO erased_wallet (id) VALUES (?)", imported.id().value());

        assertThat(paidBy("move-in", List.of("1"))).isEqualTo(Map.of("1", keyOf(imported)));
    }

    @Test
    void shouldImportTheWordsOfALostAndErasedWalletWithoutItsName() {
        Wallet imported = importWords("1");
        moveIn(List.of(issueTo(imported)));
        restore();
        erase(imported);

        Wallet returned = importWords("1");

        assertThat(returned.label()).startsWith("erased-");
        assertThat(cafe.shop.wallet.wallets().list(WalletQuery.ofReference("1")))
                .isEmpty();
        assertThat(paidBy("move-in", List.of("1"))).isEqualTo(Map.of("1", keyOf(imported)));
    }

    @Test
    void shouldFindTheErasedWalletOfALostPayoutAlthoughItsReferenceHasANewOwner() {
        Wallet first = cafe.shop.wallet.createWallet("Aiko", "1");
        Wallet second = cafe.shop.wallet.createWallet("Ren", "2");
        moveIn(List.of(issueTo(first), issueTo(second)));
        erase(first, second);
        cafe.shop.carryOut(cafe.issuer, issueTo(enrol("1", Origin.ENROLLER).wallet()));
        restore();
        erase(first, second);
        importWords("2");

        assertThat(paidBy("move-in", List.of("1", "2"))).isEqualTo(Map.of("1", keyOf(first), "2", keyOf(second)));
    }

    @Test
    void shouldFindAReferenceThatMixesWidths() {
        List.of("A３００１", "A3002", "A３０", "A３００１0", "1２ー𠮷", "7―Ｂ", "7-b")
                .forEach(reference -> enrol(reference, Origin.ADMINISTRATOR));
        erase(enrol("B４0０1", Origin.ADMINISTRATOR).wallet());

        assertThat(spellingsOf("A3001")).containsExactly("A３００１");
        assertThat(spellingsOf("Ａ３００１")).containsExactly("A３００１");
        assertThat(spellingsOf("12ー𠮷")).containsExactly("1２ー𠮷");
        assertThat(spellingsOf("７ーB")).containsExactly("7―Ｂ");
        assertThat(spellingsOf("A300")).isEmpty();
        assertThat(erasedCustomers().otherSpelling("A3001", List.of())).contains("A３００１");
        assertThat(erasedCustomers().isVacant("B4001")).isTrue();
    }

    @Test
    void shouldKeepALostCustomerApartFromTheOtherWidth() {
        enrol("3001", Origin.ADMINISTRATOR);
        snapshot = cafe.database.copyTo(directory.resolve("with-one-spelling"));
        moveIn(List.of(
                issueTo(enrol("３００１", Origin.ADMINISTRATOR).wallet()),
                issueTo(enrol("3002", Origin.ADMINISTRATOR).wallet())));
        restore();
        cafe.shop.wallet.engine().review().noteLostWallet();

        assertThat(spellingsOf("３００１")).containsExactly("３００１");
        assertThat(erasedCustomers().otherSpelling("３００２", List.of())).contains("3002");
        assertThat(erasedCustomers().otherSpelling("3002", List.of())).isEmpty();
    }

    private List<String> spellingsOf(String typed) {
        return cafe.shop.customers.spellingsOf(new TypedReference(typed), new char[0]);
    }

    /** The keys of these words follow from no reference, like those of an ordinary wallet of release 0.8. */
    private Wallet importWords(String reference) {
        try (Mnemonic words = Mnemonic.ofEntropy(HexFormat.of().parseHex("5a".repeat(16)))) {
            return cafe.shop
                    .wallet
                    .wallets()
                    .importMnemonic(new WalletName("Mio", reference), words, new char[0], (_, write) -> write.run());
        }
    }

    private void erase(Wallet... leaving) {
        Stream.of(leaving).forEach(each -> cafe.shop.wallet.wallets().eraseName(each.id()));
    }

    private AssetOperation issueTo(Wallet wallet) {
        return new Issue(cafe.points.id(), keyOf(wallet), Day.NEVER, 70, "");
    }

    private static PublicKey keyOf(Wallet wallet) {
        return wallet.accounts().getFirst().key();
    }

    @Test
    void shouldNotGuessDuringARecoveryWhetherAMoveInIsNew() {
        cafe.shop
                .wallet
                .wallets()
                .eraseName(enrol("7", Origin.ADMINISTRATOR).wallet().id());
        RecoveryPhase phase = cafe.shop.wallet.engine().phase();
        phase.update(phase.state(), Set.of(RecoveryWait.BLOCKS), Set.of());

        assertThatThrownBy(() -> paidBy("new", List.of("7")))
                .isInstanceOfSatisfying(
                        TransferRefusedException.class,
                        e -> assertThat(e.document().code()).isEqualTo("busy"));
    }

    private Map<String, PublicKey> paidBy(String key, List<String> lines) {
        ErasedCustomers erased = erasedCustomers();
        return erased.paidBy(
                cafe.issuer,
                key,
                lines,
                lines.stream().filter(erased::wasErased).collect(Collectors.toSet()));
    }

    private ErasedCustomers erasedCustomers() {
        WalletBench wallet = cafe.shop.wallet;
        return new ErasedCustomers(
                wallet.wallets(),
                cafe.shop.customers,
                wallet.newWallets(),
                new JdbcPayoutStore(wallet.database()),
                new JdbcForgottenStore(wallet.database()),
                new PaidRequests(wallet.engine().writer(), wallet.engine().phase()),
                new AccountViews(wallet.nodes(), wallet.clock()),
                wallet.nodes());
    }

    @Test
    void shouldUndoASaleOnlyAfterItsPointsHaveReturned() {
        cafe.sell("1", 120, 5);
        cafe.putBack(snapshot);
        cafe.shop.wallet.round();
        // The spending is examined first, while the issue is not read yet.
        String issue = " WHERE recipient = '" + cafe.hanako.key().toHex() + "'";
        snapshot.execute("UPDATE unknown_transaction SET network = 'x' || network, due_at = NULL" + issue);
        cafe.shop.recover();
        snapshot.execute("UPDATE unknown_transaction SET network = substr(network, 2), due_at = 0" + issue);

        assertRefused("busy", () -> cafe.refund("1", null, null, null));
        cafe.shop.recover();
        cafe.undo("1", null, null, null);

        assertThat(cafe.balance()).isEqualTo(500);
    }

    @Test
    void shouldClaimNoTransactionOfAnotherNetwork() {
        cafe.sell("1", 120, 0);
        cafe.putBack(snapshot);
        cafe.shop.wallet.round();
        ForgottenStore unknown = new JdbcForgottenStore(cafe.shop.wallet.database());

        assertThat(unknown.claimDue(BlockHash.fromHex("22".repeat(32)), 1, 2)).isEmpty();
        assertThat(unknown.claimDue(cafe.chain.network(), 1, 2)).hasSize(1);
    }

    @Test
    void shouldWaitForTheNodeThatHasACustomersSales() {
        CardCode lost = cardOf(enrol("1001", Origin.ENROLLER));
        sell("welcome", lost, 0, 90);
        sell("bread", lost, 20, 0);
        restore();
        FakeNode full = restartWithOldBlocksOnASecondNode();

        full.setDown(true);
        assertThatThrownBy(() -> enrol("1001", Origin.ENROLLER)).isInstanceOf(NodeUnavailableException.class);
        full.setDown(false);
        assertThat(enrol("1001", Origin.ENROLLER).returned()).isTrue();
    }

    @Test
    void shouldWaitForTheNodeThatHasARefundWithoutPoints() {
        cafe.sell("1", 0, 80);
        cafe.sell("2", 580, 0);
        restore();
        snapshot = snapshot.copyTo(directory.resolve("second"));
        cafe.undo("1", null, 10L, "part");
        FakeNode full = restartWithOldBlocksOnASecondNode();
        // The wallet stores no transactions of a former issuer whose key it lacks.
        snapshot.execute("DELETE FROM unknown_transaction");

        full.setDown(true);
        cafe.shop.recover();
        assertRefused("busy", () -> cafe.charge("1", 0, 80));
        assertAccepted(() -> cafe.charge("2", 580, 0));
        assertThatThrownBy(() -> cafe.refund("1", null, 10L, "part"))
                .isInstanceOf(NodeUnavailableException.class)
                .hasMessageContaining(full.url() + ": it does not answer");
        full.setDown(false);
        cafe.shop.wallet.nodes().refresh();

        assertThat(cafe.refund("1", null, 10L, "part").repeated()).isTrue();
        assertThat(cafe.sale("1").owed()).isEqualTo(10);
        assertRefused("order-undone", () -> cafe.charge("1", 0, 80));
    }

    @Test
    void shouldKeepTheSeedThroughNewPassphrasesAndRestoresIntoNewVaults() throws IOException {
        PublicKey key = cafe.shop.customers.keyOf("1001", Origin.ENROLLER);

        for (String name : List.of("second", "third")) {
            Vault vault = cafe.shop.wallet.vault();
            assertThat(vault.install(vault.reseal(Optional.empty(), MasterSecret.ofPassphrase(PASSPHRASE))))
                    .isTrue();
            byte[] backup = cafe.shop.wallet.backup(PASSPHRASE);
            cafe.putBack(TestDatabase.sqlite(Files.createDirectory(directory.resolve(name))));
            assertThat(cafe.shop.customers.keyOf("1001", Origin.ENROLLER)).isNotEqualTo(key);
            cafe.shop.wallet.restore(backup, PASSPHRASE);

            assertThat(cafe.shop.customers.keyOf("1001", Origin.ENROLLER)).isEqualTo(key);
        }
    }

    private void restore() {
        cafe.putBack(snapshot);
        cafe.shop.wallet.round();
        cafe.shop.recover();
    }

    private FakeNode restartWithOldBlocksOnASecondNode() {
        cafe.close();
        FakeNode pruned = new FakeNode("a", cafe.chain);
        FakeNode full = new FakeNode("b", cafe.chain);
        cafe.shop = new ShopBench(
                pruned, new WalletBench(snapshot, directory, cafe.chain, List.of(pruned, full)), new TestClock());
        cafe.shop.wallet.round();
        pruned.joinFromSnapshot();
        return full;
    }

    private void moveIn(List<AssetOperation> lines) {
        AssetClient issuer = new AssetClient(cafe.shop.wallet, cafe.issuer);
        Payout payout = issuer.payout("move-in", lines);
        cafe.shop.runUntil(() -> issuer.states(payout).containsKey(TransferState.FINAL));
    }

    private void sell(String order, CardCode card, long spent, long earned) {
        cafe.shop.sales.charge(new Sales.Charge(cafe.till, order, card, cafe.points, spent, earned));
        cafe.settled(order);
    }

    private Customers.Enrolled enrol(String reference, Origin origin) {
        return cafe.shop.customers.enrol(new WalletName("Aiko", reference), origin, "local");
    }

    private CardCode cardOf(Customers.Enrolled customer) {
        return cafe.shop.cards.create(customer.wallet().id(), "local").secret().code();
    }

    private static PublicKey keyOf(Customers.Enrolled customer) {
        return customer.wallet().accounts().getFirst().key();
    }
}
