package dev.rensa.explorer.web;

import dev.rensa.explorer.api.view.HoldInfo.HoldTermsInfo;
import dev.rensa.explorer.api.view.HoldInfo.LegInfo;
import dev.rensa.explorer.api.view.OperationInfo;
import dev.rensa.explorer.api.view.TransactionInfo;
import dev.rensa.protocol.transaction.OperationLabel;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A transaction's operations in one row of a list.
 *
 * @param first the operation that the row describes; absent if there is none
 * @param more operations that differ from it in more than their lots
 * @param sums what the operations move, for at most two assets, and then the prices of holds and what a refund takes back
 * @param changesSigners whether it replaces the signers of a joint account. It then has no operations
 */
public record OperationDigest(
        @Nullable OperationInfo first, long more, List<Sum> sums, String memo, boolean changesSigners) {

    private static final int MAX_SUMS = 2;

    /** An amount for people, and the name of its asset. */
    public record Sum(String amount, String symbol) {}

    /** Wallets add operations that clear expired lots. They are shown only if there are no others. */
    static OperationDigest of(TransactionInfo transaction, Predicate<OperationInfo> wanted) {
        List<OperationInfo> all =
                Objects.requireNonNullElse(transaction.operations(), List.<OperationInfo>of()).stream()
                        .filter(wanted)
                        .toList();
        List<OperationInfo> others = all.stream()
                .filter(it -> !it.kind().equals("clear") && !isPartOfRefund(it, all))
                .sorted(Comparator.comparing(it -> AssetFormats.label(it).secondary()))
                .toList();
        List<OperationInfo> shown = others.isEmpty() ? all : others;
        if (shown.isEmpty()) {
            return new OperationDigest(null, 0, List.of(), "", Captions.changesSigners(transaction));
        }
        // The row shows an amount beside this operation, so it must be the one that moves it.
        OperationInfo first =
                shown.stream().filter(OperationDigest::hasAmount).findFirst().orElse(shown.getFirst());
        return new OperationDigest(
                first,
                shown.stream().filter(it -> !isAlike(it, first)).count(),
                Stream.concat(sums(shown).stream(), takenBack(all)).toList(),
                AssetFormats.label(first).memo(),
                false);
    }

    private static Stream<Sum> takenBack(List<OperationInfo> all) {
        return sums(all.stream().filter(it -> isPartOfRefund(it, all)).toList()).stream()
                .map(sum -> new Sum("−" + sum.amount(), sum.symbol()));
    }

    /** The signer chooses the memo, so a label alone must not hide an operation. */
    private static boolean isPartOfRefund(OperationInfo operation, List<OperationInfo> all) {
        OperationLabel label = AssetFormats.label(operation);
        return label.name().equals("take-back")
                && all.stream()
                        .anyMatch(it -> it.kind().equals("refund")
                                && it.asset().equals(operation.asset())
                                && Objects.equals(it.recipient(), operation.holder())
                                && AssetFormats.label(it).memo().equals(label.memo()));
    }

    private static boolean isAlike(OperationInfo one, OperationInfo other) {
        return one.kind().equals(other.kind())
                && one.asset().equals(other.asset())
                && Objects.equals(one.holder(), other.holder())
                && Objects.equals(one.recipient(), other.recipient())
                && Objects.equals(one.shop(), other.shop())
                && Objects.equals(one.hold(), other.hold());
    }

    /** Only amounts of one kind are added: an issue and a redemption have no common sum. */
    private static List<Sum> sums(List<OperationInfo> operations) {
        List<OperationInfo> movements =
                operations.stream().filter(OperationDigest::hasAmount).toList();
        List<OperationInfo> alike = movements.stream()
                .filter(it -> it.kind().equals(movements.getFirst().kind()))
                .toList();
        Stream<LegInfo> prices = alike.stream()
                .filter(it -> !it.kind().equals("release"))
                .flatMap(it -> Optional.ofNullable(it.hold()).map(HoldTermsInfo::price).stream());
        return Stream.concat(
                        byAsset(alike.stream().map(OperationDigest::amount)),
                        byAsset(prices).map(sum -> new Sum("⇄ " + sum.amount(), sum.symbol())))
                .toList();
    }

    private static boolean hasAmount(OperationInfo operation) {
        return operation.amount() != null || operation.hold() != null;
    }

    private static LegInfo amount(OperationInfo it) {
        return Objects.requireNonNullElseGet(
                AssetFormats.moved(it),
                () -> new LegInfo(
                        it.asset(),
                        it.symbol(),
                        it.decimals(),
                        it.lastDay(),
                        Objects.requireNonNull(it.amount()),
                        it.quantity()));
    }

    private static Stream<Sum> byAsset(Stream<LegInfo> amounts) {
        Map<String, List<LegInfo>> byAsset = amounts.collect(
                Collectors.groupingBy(it -> Objects.toString(it.asset(), ""), LinkedHashMap::new, Collectors.toList()));
        return byAsset.values().stream().limit(MAX_SUMS).map(OperationDigest::sum);
    }

    private static Sum sum(List<LegInfo> ofOneAsset) {
        LegInfo any = ofOneAsset.getFirst();
        BigInteger units =
                ofOneAsset.stream().map(it -> BigInteger.valueOf(it.amount())).reduce(BigInteger.ZERO, BigInteger::add);
        return new Sum(
                Formats.decimal(units, Objects.requireNonNullElse(any.decimals(), 0)), AssetFormats.assetName(any));
    }
}
