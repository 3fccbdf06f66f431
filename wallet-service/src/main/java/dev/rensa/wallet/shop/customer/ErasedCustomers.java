package dev.rensa.wallet.shop.customer;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.WalletName;
import dev.rensa.wallet.key.WalletQuery;
import dev.rensa.wallet.key.Wallets;
import dev.rensa.wallet.node.AccountViews;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.payment.PayoutSubmitter;
import dev.rensa.wallet.seed.Generations;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Payout;
import dev.rensa.wallet.transfer.PayoutStore;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.writer.PaidRequests;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the erased customers in the table of an import. A repeated import must request the same payout as its first run,
 * so their lines keep the accounts that these customers had. Thread-safe.
 */
@Singleton
public final class ErasedCustomers {

    private static final int PAGE = 1_000;

    private final Wallets wallets;
    private final PayoutStore payouts;
    private final PaidRequests paid;
    private final AccountViews accounts;
    private final Nodes nodes;

    public ErasedCustomers(
            Wallets wallets, PayoutStore payouts, PaidRequests paid, AccountViews accounts, Nodes nodes) {
        this.wallets = wallets;
        this.payouts = payouts;
        this.paid = paid;
        this.accounts = accounts;
        this.nodes = nodes;
    }

    /** Whether an imported customer with this reference was erased, and no wallet has the reference since. */
    public boolean isVacant(String reference) {
        return wallets.isErased(wallets.idOf(path(0, reference)))
                && wallets.list(WalletQuery.ofReference(reference)).isEmpty();
    }

    /**
     * The accounts of the erased customers whom an earlier run has paid, by their references.
     *
     * @param key the idempotency key of the import's payout
     * @param lines the reference in each line of that payout
     */
    public Map<String, PublicKey> paidBy(Account issuer, String key, List<String> lines) {
        BlockHash network = nodes.requireNetwork().hash();
        Optional<Payout> stored = payouts.findByIdempotencyKey(network, issuer.wallet(), key);
        if (stored.isPresent()) {
            return among(recipients(stored.get()), lines);
        }
        Map<String, PublicKey> erased = new HashMap<>();
        lines.stream()
                .distinct()
                .filter(this::isVacant)
                .forEach(reference ->
                        erased.put(reference, formerAccounts(reference).getLast()));
        boolean mayBeLost = !erased.isEmpty()
                && !paid.areUnknown(
                        network, issuer, PayoutSubmitter.firstMarks(issuer.wallet(), key), accounts.get(issuer.key()));
        return mayBeLost ? erased : Map.of();
    }

    /** Another table may have these positions too. The comparison of the whole payout then refuses it. */
    private Map<String, PublicKey> among(List<PublicKey> recipients, List<String> lines) {
        Map<String, PublicKey> erased = new HashMap<>();
        for (int line = 0; line < Math.min(recipients.size(), lines.size()); line++) {
            PublicKey recipient = recipients.get(line);
            // A wallet that a restore has lost is known only by its reference.
            if (wallets.isErased(recipient) || formerAccounts(lines.get(line)).contains(recipient)) {
                erased.put(lines.get(line), recipient);
            }
        }
        return erased;
    }

    /** Empty for a payout that is no import. */
    private List<PublicKey> recipients(Payout payout) {
        List<PublicKey> recipients = new ArrayList<>();
        for (int from = 0; from < payout.lines(); from = Math.max(from + PAGE, recipients.size())) {
            for (Transfer transfer : payouts.lines(payout.id(), from, PAGE)) {
                if (!(transfer.order() instanceof Order.Assets order)) {
                    return List.of();
                }
                for (var operation : order.operations().requested()) {
                    if (!(operation instanceof Issue issue)) {
                        return List.of();
                    }
                    recipients.add(issue.recipient());
                }
            }
        }
        return recipients;
    }

    /** The oldest first. Only an erased wallet costs the derivation of a key. */
    private List<PublicKey> formerAccounts(String reference) {
        List<PublicKey> former = new ArrayList<>();
        for (int number = 0; wallets.isErased(wallets.idOf(path(number, reference))); number++) {
            former.add(wallets.derive(new WalletName(reference, reference), path(number, reference))
                    .key());
        }
        return former;
    }

    private static String path(int generation, String reference) {
        return Generations.path(Customers.Origin.ADMINISTRATOR.name(), generation, reference);
    }
}
