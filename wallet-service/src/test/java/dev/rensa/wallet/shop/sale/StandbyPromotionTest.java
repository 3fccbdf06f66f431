package dev.rensa.wallet.shop.sale;

import static dev.rensa.wallet.shop.sale.Cafe.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.fixture.ReplicatedPostgres;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetOperation.Redeem;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.service.database.FailoverDriver;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.shop.card.CardCode;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real standby of PostgreSQL is promoted while tills sell and the wallet keeps running. */
@Tag("postgres")
class StandbyPromotionTest {

    /** For each stage of a story. It is more than the tills can have open, so some begin and end in that stage. */
    private static final int SALES = 12;

    private ReplicatedPostgres postgres;
    private Cafe cafe;
    private BusyTills tills;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException, SQLException {
        postgres = new ReplicatedPostgres(FailoverDriver.class);
        cafe = new Cafe(TestDatabase.of(postgres.source()), directory, FakeChain.quorum());
        cafe.shop.node.setHearsQuorum(true);
        cafe.shop.carryOut(cafe.issuer, new Issue(cafe.points.id(), cafe.hanako.key(), Day.NEVER, 100_000, ""));
        tills = new BusyTills(cafe);
    }

    @AfterEach
    void close() {
        try (var _ = postgres;
                var _ = cafe;
                var _ = tills) {
            // Closes those that were opened, the tills first.
        }
    }

    @Test
    void shouldLoseAndDoubleNothingWithASynchronousStandby() throws SQLException {
        postgres.makeSynchronous();
        startSelling();
        CardCode card = newCard();

        postgres.cutReplication();
        postgres.awaitBlockedCommit();
        List<String> accepted = ids(tills.accepted);
        postgres.killPrimary();
        assertThat(salesOfStandby()).containsAll(accepted);
        postgres.promoteStandby();

        assertEachSaleIsPaidOnce();
        assertThat(cafe.shop.cards.belongsTo(card, cafe.hanako.wallet())).isTrue();
    }

    @Test
    void shouldLoseANewCardButNoSaleWithAnAsynchronousStandby() throws SQLException {
        startSelling();

        postgres.cutReplication();
        CardCode card = newCard();
        tills.awaitMoreSales(SALES);
        postgres.killPrimary();
        List<String> kept = salesOfStandby();
        assertThat(ids(tills.paid)).as("paid sales that the standby lacks").anyMatch(id -> !kept.contains(id));
        postgres.promoteStandby();

        assertEachSaleIsPaidOnce();
        assertRefused("unknown-card", () -> cafe.shop.cards.holder(card, cafe.till.guesser()));
    }

    private void startSelling() {
        tills.open(7, 2);
        tills.open(7, 2);
        tills.open(5, 0);
        tills.open(0, 3);
        tills.awaitMoreSales(SALES);
    }

    private void assertEachSaleIsPaidOnce() {
        List<Sales.Charge> earlier = List.copyOf(tills.paid).reversed();
        earlier.forEach(tills::find);
        earlier.forEach(tills::sell);
        tills.awaitMoreSales(SALES);
        tills.finish();

        assertThat(inLedger(Redeem.class, Redeem::amount)).isEqualTo(ordered(Sales.Charge::spent));
        assertThat(inLedger(Issue.class, Issue::amount)).isEqualTo(ordered(Sales.Charge::earned));
    }

    private Map<String, Long> ordered(ToLongFunction<Sales.Charge> amount) {
        return tills.accepted.stream()
                .filter(charge -> amount.applyAsLong(charge) > 0)
                .collect(Collectors.toMap(this::id, amount::applyAsLong));
    }

    private <T extends AssetOperation> Map<String, Long> inLedger(Class<T> kind, ToLongFunction<T> amount) {
        return cafe.chain.blocks().stream()
                .flatMap(block -> block.transactions().stream())
                .flatMap(each -> each instanceof AssetTransaction it ? it.operations().stream() : Stream.empty())
                .filter(kind::isInstance)
                .map(kind::cast)
                .flatMap(line -> saleOf(line).stream().map(id -> Map.entry(id, amount.applyAsLong(line))))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, Long::sum));
    }

    private Optional<String> saleOf(AssetOperation line) {
        return line instanceof Redeem redeem
                ? Optional.of(Sale.id(cafe.chain.network(), Cafe.BAKERY, redeem.memo()))
                : Sale.idIn(cafe.chain.network(), line);
    }

    private CardCode newCard() {
        return cafe.shop.cards.create(cafe.hanako.wallet(), "local").secret().code();
    }

    private List<String> salesOfStandby() throws SQLException {
        return postgres.rowsOfStandby("SELECT id FROM sale").lines().toList();
    }

    private List<String> ids(Collection<Sales.Charge> charges) {
        return charges.stream().map(this::id).toList();
    }

    private String id(Sales.Charge charge) {
        return Sale.id(cafe.chain.network(), Cafe.BAKERY, charge.order());
    }
}
