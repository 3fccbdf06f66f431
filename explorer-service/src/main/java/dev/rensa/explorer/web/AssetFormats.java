package dev.rensa.explorer.web;

import dev.rensa.explorer.api.view.AccountInfo;
import dev.rensa.explorer.api.view.AccountStatementInfo.StatementRowInfo;
import dev.rensa.explorer.api.view.HoldInfo;
import dev.rensa.explorer.api.view.OperationInfo;
import dev.rensa.explorer.api.view.TransactionInfo;
import dev.rensa.protocol.api.asset.StatementView;
import dev.rensa.protocol.transaction.OperationLabel;
import dev.rensa.service.books.CsvTable;
import io.quarkus.qute.TemplateExtension;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Assets as people read them; usable in templates as if they were properties. */
@TemplateExtension
final class AssetFormats {

    private static final DateTimeFormatter LOCAL_TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);

    /** The CSV has all. */
    private static final int MAX_SHOPS = 100;

    private AssetFormats() {}

    /** Units of an asset with some decimals: {@code 1,234.5}. */
    static String units(long units, int decimals) {
        return Formats.decimal(BigInteger.valueOf(units), decimals).replace('-', '−');
    }

    /** A quantity of the API with separators. */
    static String separated(String quantity) {
        BigDecimal number = new BigDecimal(quantity);
        return Formats.decimal(number.unscaledValue(), number.scale()).replace('-', '−');
    }

    /** The same for a machine. */
    static String plainUnits(long units, int decimals) {
        return CsvTable.decimal(units, decimals);
    }

    static String signedUnits(long units, int decimals) {
        return signed(plainUnits(units, decimals));
    }

    /** The index and a node may differ by a block, so a part can exceed its whole. */
    static String percentOf(long part, long whole) {
        return Formats.percent(part >= whole ? 1 : (double) part / whole);
    }

    /** An offset in minutes: {@code UTC+09:00}. */
    static String offset(int minutes) {
        return ZoneId.ofOffset("UTC", ZoneOffset.ofTotalSeconds(minutes * 60)).getId();
    }

    /** A time on the clocks of a zone. */
    static String local(long millis, String zone) {
        return LOCAL_TIME.format(Instant.ofEpochMilli(millis).atZone(ZoneId.of(zone)));
    }

    static String monthBefore(String day) {
        return YearMonth.from(LocalDate.parse(day)).minusMonths(1).toString();
    }

    static String monthAfter(String day) {
        return YearMonth.from(LocalDate.parse(day)).plusMonths(1).toString();
    }

    /** Only a month that is over can be certified: the statement's own, or else the newest one. */
    static String provableMonth(StatementView statement) {
        YearMonth own = YearMonth.from(LocalDate.parse(statement.from()));
        YearMonth present = YearMonth.from(Instant.ofEpochMilli(statement.timeMillis())
                .atOffset(ZoneOffset.ofTotalSeconds(statement.definition().utcOffsetMinutes() * 60)));
        return (own.isBefore(present) ? own : present.minusMonths(1)).toString();
    }

    static List<StatementView.ShopView> shownShops(StatementView statement) {
        return statement.shops().stream().limit(MAX_SHOPS).toList();
    }

    /** Only the issuer can add to these, so the page shows all of them. */
    static List<StatementView.ShopView> givingShops(StatementView statement) {
        return statement.shops().stream()
                .filter(StatementView.ShopView::hasIssues)
                .toList();
    }

    /** The sum of the shops that the page does not show; null if there are none. */
    static StatementView.@Nullable ShopView otherShops(StatementView statement) {
        List<StatementView.ShopView> shown = shownShops(statement);
        long redeemed = statement.redeemed()
                - shown.stream().mapToLong(StatementView.ShopView::redeemed).sum();
        long refunded = statement.refunded()
                - shown.stream().mapToLong(StatementView.ShopView::refunded).sum();
        return redeemed == 0 && refunded == 0 ? null : new StatementView.ShopView("", redeemed, refunded);
    }

    /** A quantity with separators and a sign. */
    static String signed(String quantity) {
        return (new BigDecimal(quantity).signum() > 0 ? "+" : "") + separated(quantity);
    }

    /** The symbol, or the short id while the definition is unknown. */
    static String assetName(OperationInfo operation) {
        return Objects.requireNonNullElseGet(operation.symbol(), () -> Formats.shortened(operation.asset()));
    }

    static String assetName(HoldInfo.LegInfo leg) {
        return Objects.requireNonNullElseGet(leg.symbol(), () -> Formats.shortened(Objects.toString(leg.asset(), "")));
    }

    /** The amount of a leg for people. */
    static String written(HoldInfo.LegInfo leg) {
        return units(leg.amount(), Objects.requireNonNullElse(leg.decimals(), 0));
    }

    /** What an operation on a hold reserves, takes or releases; null for other operations. */
    static HoldInfo.@Nullable LegInfo moved(OperationInfo operation) {
        HoldInfo.HoldTermsInfo hold = operation.hold();
        return hold == null
                ? null
                : hold.held()
                        .withAmount(Objects.requireNonNullElse(
                                operation.taken(), hold.held().amount()));
    }

    /** What a take leaves to the payer; null if that is nothing. */
    static HoldInfo.@Nullable LegInfo rest(OperationInfo operation) {
        HoldInfo.HoldTermsInfo hold = operation.hold();
        Long taken = operation.taken();
        return hold == null || taken == null || taken == hold.held().amount()
                ? null
                : hold.held().withAmount(hold.held().amount() - taken);
    }

    static OperationLabel label(OperationInfo operation) {
        return OperationLabel.of(operation.kind(), operation.memo());
    }

    /** What the account has gained or lost. */
    static long net(StatementRowInfo row) {
        return row.change() + row.heldChange();
    }

    /** An amount in the asset of an operation. */
    static String write(OperationInfo operation, long units) {
        return units(units, Objects.requireNonNullElse(operation.decimals(), 0));
    }

    /** Most holders of points never have coins, and need no chart of them. */
    static boolean hasHadCoins(AccountInfo account) {
        return account.allocated() > 0 || account.received().signum() > 0 || account.minedBlocks() > 0;
    }

    static OperationDigest digest(TransactionInfo transaction) {
        return OperationDigest.of(transaction, _ -> true);
    }

    /** The part of a transaction that concerns an account. A payout has the lines of many others. */
    static OperationDigest digestFor(TransactionInfo transaction, String address) {
        return OperationDigest.of(transaction, it -> transaction.sender().equals(address) || it.names(address));
    }

    static OperationDigest digestOf(TransactionInfo transaction, String asset) {
        return OperationDigest.of(
                transaction,
                it -> it.asset().equals(asset)
                        || Optional.ofNullable(it.hold())
                                .map(HoldInfo.HoldTermsInfo::price)
                                .filter(price -> asset.equals(price.asset()))
                                .isPresent());
    }
}
