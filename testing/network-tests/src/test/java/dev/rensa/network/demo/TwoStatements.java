package dev.rensa.network.demo;

import static java.time.ZoneOffset.UTC;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.cli.rest.ExplorerClient;
import dev.rensa.client.Rensa;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.request.NewAsset;
import dev.rensa.client.request.NewWallet;
import dev.rensa.client.request.Operation;
import dev.rensa.client.request.Where;
import dev.rensa.client.view.WalletReport;
import dev.rensa.network.cluster.Await;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.IntConsumer;

/** Wallet and explorer compute statements independently. This story gives both the same blocks, and compares them. */
final class TwoStatements {

    private static final String ASSET = "TWICE";
    private static final String COIN = "RNS";
    private static final Coins FEE = Coins.of("0.01");

    private final Rensa rensa;
    private final ExplorerClient explorer;
    private final IntConsumer passDays;
    private final Set<String> kinds = new HashSet<>();

    /** A row without the names in which the two services differ. */
    private record Change(
            long timeMillis, OptionalLong height, Optional<String> transaction, long amount, long fee, long balance) {}

    /** What a row of an asset says besides. */
    private record Reason(String kind, Optional<String> counterparty, String memo, Optional<String> lastDay) {

        static Reason of(JsonObject row) {
            return new Reason(
                    row.text("kind"), row.findText("counterparty"), row.text("memo"), row.findText("lastDay"));
        }
    }

    TwoStatements(Rensa rensa, ExplorerClient explorer, IntConsumer passDays) {
        this.rensa = rensa;
        this.explorer = explorer;
        this.passDays = passDays;
    }

    /** Returns the kinds of the rows that were compared. */
    Set<String> playAndCompare() {
        List<RensaWallet> wallets = List.of(wallet("bakery"), wallet("regular"), wallet("spare card"));
        LocalDate end = play(wallets.get(0), wallets.get(1), wallets.get(2));
        Instant last = end.atStartOfDay(UTC).toInstant();
        for (RensaWallet wallet : wallets) {
            for (String unit : List.of(COIN, ASSET)) {
                Await.until(
                        "both services have a block after " + last,
                        Duration.ofMinutes(1),
                        () -> ofExplorer(wallet, unit, Instant.EPOCH, last).toJson(),
                        () -> ofExplorer(wallet, unit, Instant.EPOCH, last).flag("closed")
                                && ofWallet(wallet, unit, Instant.EPOCH, last).isSettled());
                // The services can disagree about the period to which a row belongs, so one ends on each side of it.
                SortedSet<Instant> cuts = new TreeSet<>();
                for (JsonObject row : compare(wallet, unit, Instant.EPOCH, last)) {
                    cuts.add(row.instant("atMillis"));
                    cuts.add(row.instant("atMillis").plusMillis(1));
                }
                cuts.add(last);
                Instant from = Instant.EPOCH;
                for (Instant cut : cuts) {
                    compare(wallet, unit, from, cut);
                    from = cut;
                }
            }
        }
        return kinds;
    }

    /** Returns a day that began after the story, and before the last block. */
    private LocalDate play(RensaWallet shop, RensaWallet customer, RensaWallet card) {
        rensa.faucet(Coins.of(5), shop.address()).sendAndWait();
        shop.define(NewAsset.of(ASSET, "Twice").offset(UTC).controllable()).sendAndWait();
        LocalDate today = rensa.assets().get(ASSET).today();
        shop.pay(Coins.of(1), customer.address()).memo("change").fee(FEE).sendAndWait();
        shop.perform(
                        Operation.issue(points(100), customer.address(), today.plusDays(1)),
                        Operation.issue(points(50), customer.address(), today.plusDays(5)),
                        Operation.issueForever(points(30), customer.address()))
                .fee(FEE)
                .sendAndWait();
        customer.redeem(points(20), shop.address()).memo("bread").fee(FEE).sendAndWait();
        customer.pay(points(5), card.address()).sendAndWait();
        shop.perform(Operation.reclaim(points(10), customer.address(), shop.address()))
                .sendAndWait();
        passDays.accept(3);
        customer.redeem(points(7), shop.address()).sendAndWait();
        shop.perform(Operation.reclaimAll(ASSET, customer.address(), card.address()))
                .fee(FEE)
                .sendAndWait();
        passDays.accept(5);
        return today.plusDays(8);
    }

    /** Returns the wallet's rows. */
    private List<JsonObject> compare(RensaWallet wallet, String unit, Instant from, Instant until) {
        WalletReport own = ofWallet(wallet, unit, from, until);
        JsonObject other = ofExplorer(wallet, unit, from, until);
        List<JsonObject> rows = own.rows().all().map(WalletReport.Row::json).toList();
        String what = "%s of %s from %s until %s".formatted(unit, wallet.address(), from, until);

        for (String figure : List.of("opening", "closing")) {
            assertThat(other.number(figure))
                    .as("%s %s", figure, what)
                    .isEqualTo(own.json().object(figure).number("amount"));
        }
        assertThat(other.list("rows", TwoStatements::change))
                .as(what)
                .isEqualTo(rows.stream().map(TwoStatements::changeInWallet).toList());
        if (unit.equals(ASSET)) {
            assertThat(other.list("rows", Reason::of))
                    .as(what)
                    .isEqualTo(rows.stream().map(Reason::of).toList());
        }
        rows.forEach(row -> kinds.add(row.text("kind")));
        return rows;
    }

    private static Change change(JsonObject row) {
        return new Change(
                row.number("timeMillis"),
                row.findNumber("height"),
                row.findText("transaction"),
                row.number("change"),
                row.number("fee"),
                row.number("balance"));
    }

    private static Change changeInWallet(JsonObject row) {
        long amount = row.number("amount");
        return new Change(
                row.number("atMillis"),
                row.findNumber("height"),
                row.findText("transactionId"),
                amount,
                row.text("kind").equals("fee") ? -amount : 0,
                row.object("balance").number("amount"));
    }

    private static WalletReport ofWallet(RensaWallet wallet, String unit, Instant from, Instant until) {
        Where what = unit.equals(COIN) ? Where.coins() : Where.asset(unit);
        return wallet.statement(what.from(from).before(until));
    }

    private JsonObject ofExplorer(RensaWallet wallet, String unit, Instant from, Instant until) {
        String path = "/api/address/%s/statement?asset=%s&from=%s&to=%s".formatted(wallet.address(), unit, from, until);
        return JsonObject.parse(explorer.get(path).toString());
    }

    private RensaWallet wallet(String label) {
        return rensa.wallets().create(NewWallet.labelled(label));
    }

    private static Quantity points(int count) {
        return Quantity.of(count, ASSET);
    }
}
