package dev.rensa.wallet.shop.sale.model;

import dev.rensa.protocol.api.asset.StatementView;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetOperation.Reclaim;
import dev.rensa.protocol.transaction.AssetOperation.Redeem;
import dev.rensa.protocol.transaction.AssetOperation.Refund;
import dev.rensa.protocol.transaction.AssetOperation.Revoke;
import dev.rensa.protocol.transaction.AssetOperation.Send;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.shop.sale.DayTotals;
import dev.rensa.wallet.shop.sale.Seller;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Compares the figures of tills, statement and books with the ledger. */
record ShopClosing(Town town, Cashiers cashiers) {

    private static final long HOUR = Duration.ofHours(1).toMillis();

    /** Checks some of the days with sales since a time, and the month of the last one. */
    void check(long sinceMillis) {
        town.service.keepBooks();
        List<LedgerOracle.Line> lines = town.ledger.between(sinceMillis, Long.MAX_VALUE);
        lines.forEach(this::checkShop);
        List<Day> days = lines.stream()
                .map(line -> town.points.dayAt(line.atMillis()))
                .distinct()
                .toList();
        for (Day day : days) {
            if (town.oneIn(1 + days.size() / 6)) {
                int hour = town.oneIn(2) ? 0 : town.random.nextInt(24);
                checkTills(hour > 12 ? new Day(day.number() - 1) : day, hour);
                checkStatement(day, day);
                checkBooks(town.pick(cashiers.shoppers), day);
            }
        }
        checkStatement(Day.of(town.today().date().orElseThrow().withDayOfMonth(1)), town.today());
        cashiers.tills.forEach(this::checkDebts);
    }

    private void checkTills(Day day, int hour) {
        long from = town.points.startMillis(day) + hour * HOUR;
        List<LedgerOracle.Line> lines = town.ledger.between(from, from + 24 * HOUR);
        for (Seller till : cashiers.tills) {
            Turnover real = Turnover.of(lines.stream()
                    .filter(line -> tillOf(line).equals(Optional.of(till)))
                    .toList());
            DayTotals totals = town.service.totals(till, town.points, day, hour);
            Turnover shown = new Turnover(totals.spent(), totals.earned(), totals.refunded(), totals.takenBack());
            String period = "till " + cashiers.tills.indexOf(till) + " on " + day + " from hour " + hour;
            boolean agrees = shown.equals(real) && totals.pending() == 0;
            town.require(BusinessRule.FIGURES_AGREE, agrees, period, "shows", totals, "for", real);
        }
    }

    private void checkDebts(Seller till) {
        long owed = cashiers.purchases.values().stream()
                .filter(each -> each.till.equals(till))
                .mapToLong(cashiers::owed)
                .sum();
        long shown = town.service.totals(till, town.points, town.today(), 0).owed();
        town.require(BusinessRule.DEBTS_ARE_SETTLED, shown == owed, "a till shows debts of", shown, "for", owed);
    }

    private void checkStatement(Day first, Day last) {
        StatementView view = new Assets(town.service.shop.wallet.nodes())
                .ask(node -> node.assetStatement(town.points.symbol(), first.toString(), last.toString()));
        Turnover shown = new Turnover(
                view.redeemed() + view.refunded(), view.issued() + view.revoked(), view.refunded(), view.revoked());
        Turnover real = Turnover.of(town.ledger.between(town.points.startMillis(first), town.points.endMillis(last)));
        town.require(BusinessRule.FIGURES_AGREE, shown.equals(real), "the statement shows", shown, "for", real);
    }

    private void checkBooks(Shopper shopper, Day day) {
        long until = town.points.endMillis(day) - 1;
        long real = town.ledger.between(0, until).stream()
                .filter(line -> line.holder().equals(shopper.account.key()))
                .filter(line -> !line.operation().lastDay().isBefore(day))
                .mapToLong(LedgerOracle.Line::change)
                .sum();
        long shown = town.service.bookedBefore(shopper, town.points, until);
        town.require(BusinessRule.FIGURES_AGREE, shown == real, shopper, "has", real, "on", day, "and books", shown);
    }

    private void checkShop(LedgerOracle.Line line) {
        tillOf(line).map(Seller::shop).ifPresent(shop -> {
            boolean isNamed = switch (line.operation()) {
                case Redeem it -> it.shop().equals(shop);
                case Refund it -> it.shop().equals(shop);
                case Issue _, Revoke _ -> line.operation().memo().matches("\\S+ shop:" + shop.toHex() + ".*");
                case Send _, Reclaim _ -> true;
            };
            town.require(
                    BusinessRule.LEDGER_NAMES_THE_SHOP,
                    isNamed,
                    line.operation().kind(),
                    "of",
                    line.order());
        });
    }

    private Optional<Seller> tillOf(LedgerOracle.Line line) {
        return Optional.ofNullable(cashiers.purchases.get(line.order())).map(purchase -> purchase.till);
    }
}
