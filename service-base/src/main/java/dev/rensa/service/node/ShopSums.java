package dev.rensa.service.node;

import dev.rensa.protocol.api.asset.ShopsPage;
import dev.rensa.protocol.api.asset.StatementView;
import java.util.Comparator;
import java.util.Iterator;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Chooses the node's answer that has the most of the sums per shop. A node that joined from a checkpoint, or was restored
 * from one, lacks the earlier sums. Each stream has the best node's answer first, and is read only as far as needed.
 */
public final class ShopSums {

    private ShopSums() {}

    public static StatementView fullestStatement(Stream<StatementView> answers) {
        return fullest(
                answers,
                StatementView::closed,
                StatementView::issuesComplete,
                it -> Math.max(Math.abs(it.unlisted()), Math.abs(it.unlistedRefunds())));
    }

    public static ShopsPage fullestPage(Stream<ShopsPage> answers) {
        return fullest(answers, ShopsPage::closed, ShopsPage::issuesComplete, it -> it.complete() ? 0 : 1);
    }

    private static <T> T fullest(
            Stream<T> answers, Predicate<T> isClosed, Predicate<T> hasIssues, ToLongFunction<T> lack) {
        Comparator<T> byLack = Comparator.comparingLong(lack).thenComparing(it -> !hasIssues.test(it));
        Iterator<T> rest = answers.iterator();
        T fullest = rest.next();
        while ((lack.applyAsLong(fullest) > 0 || !hasIssues.test(fullest)) && rest.hasNext()) {
            T other = rest.next();
            // A node that lags must not open a closed period again.
            if (byLack.compare(other, fullest) < 0 && (isClosed.test(other) || !isClosed.test(fullest))) {
                fullest = other;
            }
        }
        return fullest;
    }
}
