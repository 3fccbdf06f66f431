package dev.rensa.wallet.shop.sale;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.access.Till;
import dev.rensa.wallet.problem.WalletProblem;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Who sells for a shop: a till, or an administrator.
 *
 * @param till the name of the till's key; empty for an administrator
 * @param assets the till's assets with their limits; none for an administrator, who has no limits
 * @param actor for the logs
 */
public record Seller(PublicKey shop, String till, List<Till.Allowance> assets, String actor) {

    public static Seller administrator(PublicKey shop, String actor) {
        return new Seller(shop, "", List.of(), actor);
    }

    public boolean isTill() {
        return !till.isEmpty();
    }

    /** The name under which its unknown cards are counted. Tills of different shops may have the same name. */
    public String guesser() {
        return isTill() ? shop.toHex() + " " + till : actor;
    }

    /** Whether it may read and undo a sale of its shop. */
    boolean reaches(Sale sale) {
        return !isTill() || till.equals(sale.terms().till());
    }

    /**
     * The till's asset with a symbol or an id.
     *
     * @throws ProblemException if it has no such asset
     */
    public Till.Allowance allowance(String asset) {
        return assets.stream()
                .filter(each -> each.isNamed(asset))
                .findFirst()
                .orElseThrow(() -> new ProblemException(
                        WalletProblem.ASSET_NOT_ALLOWED,
                        "this till's key is only for "
                                + assets.stream()
                                        .map(each -> each.definition().symbol())
                                        .collect(Collectors.joining(", "))));
    }
}
