package dev.rensa.service.node;

import dev.rensa.protocol.api.asset.ShopsPage;
import dev.rensa.protocol.api.asset.StatementView;
import dev.rensa.protocol.api.asset.StatementView.ShopView;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the node's answer that has the most of the sums per shop. A node that joined from a checkpoint, or was restored
 * from one, lacks the earlier sums. Each stream has the best node's answer first, and is read only as far as needed.
 *
 * <p>Shops are paid by what they have redeemed. An answer that lacks only issues therefore keeps all its other figures.
 */
public final class ShopSums {

    private ShopSums() {}

    public static StatementView fullestStatement(Stream<StatementView> answers) {
        return fullest(
                answers,
                StatementView::closed,
                StatementView::issuesComplete,
                ShopSums::withIssuesOf,
                it -> Math.max(Math.abs(it.unlisted()), Math.abs(it.unlistedRefunds())));
    }

    public static ShopsPage fullestPage(Stream<ShopsPage> answers) {
        return fullest(
                answers,
                ShopsPage::closed,
                ShopsPage::issuesComplete,
                ShopSums::withIssuesOf,
                it -> it.complete() ? 0 : 1);
    }

    private static <T> T fullest(
            Stream<T> answers,
            Predicate<T> isClosed,
            Predicate<T> hasIssues,
            BinaryOperator<T> addIssues,
            ToLongFunction<T> lack) {
        Iterator<T> rest = answers.iterator();
        T fullest = rest.next();
        while ((lack.applyAsLong(fullest) > 0 || !hasIssues.test(fullest)) && rest.hasNext()) {
            T other = rest.next();
            if (isClosed.test(fullest) && !isClosed.test(other)) {
                // A node that lags must not open a closed period again.
                continue;
            }
            if (lack.applyAsLong(other) < lack.applyAsLong(fullest)) {
                fullest = other;
            } else if (hasIssues.test(other) && !hasIssues.test(fullest)) {
                fullest = addIssues.apply(fullest, other);
            }
        }
        return fullest;
    }

    private static StatementView withIssuesOf(StatementView own, StatementView other) {
        if (own.issued() != other.issued() || !haveSameRedemptions(own.shops(), other.shops())) {
            return own;
        }
        return new StatementView(
                own.asset(),
                own.definition(),
                own.from(),
                own.to(),
                own.closed(),
                own.opening(),
                own.closing(),
                own.issued(),
                own.redeemed(),
                own.expired(),
                other.shops(),
                own.unlisted(),
                own.height(),
                own.timeMillis(),
                own.refunded(),
                own.revoked(),
                own.unlistedRefunds(),
                true);
    }

    private static ShopsPage withIssuesOf(ShopsPage own, ShopsPage other) {
        if (!Objects.equals(own.next(), other.next()) || !haveSameRedemptions(own.shops(), other.shops())) {
            return own;
        }
        return new ShopsPage(
                own.asset(),
                own.definition(),
                own.from(),
                own.to(),
                own.closed(),
                own.complete(),
                other.shops(),
                own.next(),
                own.height(),
                true);
    }

    /** The other list may add shops that have only given points. */
    private static boolean haveSameRedemptions(List<ShopView> own, List<ShopView> other) {
        Set<String> listed = own.stream().map(ShopView::shop).collect(Collectors.toSet());
        return redemptions(own, listed).equals(redemptions(other, listed));
    }

    private static List<ShopView> redemptions(List<ShopView> shops, Set<String> listed) {
        return shops.stream()
                .filter(it -> listed.contains(it.shop()) || it.redeemed() != 0 || it.refunded() != 0)
                .map(it -> new ShopView(it.shop(), it.redeemed(), it.refunded()))
                .toList();
    }
}
