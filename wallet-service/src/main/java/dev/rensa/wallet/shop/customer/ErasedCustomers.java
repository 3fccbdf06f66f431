package dev.rensa.wallet.shop.customer;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.TypedReference;
import dev.rensa.wallet.key.WalletName;
import dev.rensa.wallet.key.WalletQuery;
import dev.rensa.wallet.key.Wallets;
import dev.rensa.wallet.node.AccountViews;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.payment.PayoutSubmitter;
import dev.rensa.wallet.seed.Generations;
import dev.rensa.wallet.seed.NewWallets;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Payout;
import dev.rensa.wallet.transfer.PayoutStore;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.dbrestore.ForgottenStore;
import dev.rensa.wallet.transfer.writer.PaidRequests;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the erased customers in the table of an import. A repeated import must request the same payout as its first run,
 * so their lines keep the accounts that these customers had. For example, customer 2 of three was erased:
 *
 * <ol>
 *   <li>The database has the payout. Its second line has paid an erased account that had the reference 2.
 *   <li>Or a restore has lost the payout, and the ledger has its mark. The lost issues then show that account.
 *   <li>Otherwise the import is new, and no line may go to an erased account.
 * </ol>
 *
 * Thread-safe.
 */
@Singleton
public final class ErasedCustomers {

    private static final int PAGE = 1_000;

    private final Wallets wallets;
    private final Customers customers;
    private final NewWallets others;
    private final PayoutStore payouts;
    private final ForgottenStore forgotten;
    private final PaidRequests paid;
    private final AccountViews accounts;
    private final Nodes nodes;

    public ErasedCustomers(
            Wallets wallets,
            Customers customers,
            NewWallets others,
            PayoutStore payouts,
            ForgottenStore forgotten,
            PaidRequests paid,
            AccountViews accounts,
            Nodes nodes) {
        this.wallets = wallets;
        this.customers = customers;
        this.others = others;
        this.payouts = payouts;
        this.forgotten = forgotten;
        this.paid = paid;
        this.accounts = accounts;
        this.nodes = nodes;
    }

    /**
     * Whether a wallet with this reference was erased, and nobody has the reference since, also in a lost time. It can
     * take some milliseconds, because the id of a wallet with recovery words follows from its keys.
     */
    public boolean isVacant(String reference) {
        return wallets.list(WalletQuery.ofReference(reference)).isEmpty()
                && wasErased(reference)
                && !customers.hasLostOwner(reference);
    }

    /**
     * Another spelling of a new reference, which a stored or an erased wallet has, or else another line of the table. A
     * reference that has or had a wallet is not new, so customers with both spellings can be moved in again.
     *
     * @param inTable the table's references with the same plain spelling
     */
    public Optional<String> otherSpelling(String reference, List<String> inTable) {
        TypedReference typed = new TypedReference(reference);
        List<String> stored = wallets.spellingsOf(typed);
        if (stored.contains(reference)) {
            return Optional.empty();
        }
        return stored.stream()
                .findFirst()
                .or(() -> erasedSpelling(typed))
                .or(() ->
                        inTable.stream().filter(each -> !each.equals(reference)).findFirst())
                .filter(_ -> !wasErased(reference) && !customers.hasLostOwner(reference));
    }

    /** A wallet with recovery words costs the derivation of keys, so only one spelling is tried for that kind. */
    private Optional<String> erasedSpelling(TypedReference reference) {
        if (!wallets.hasErased()) {
            return Optional.empty();
        }
        String plain = reference.plain();
        String otherWidth = plain.equals(reference.typed()) ? reference.wide() : plain;
        Stream<String> cases = Stream.of(plain.toUpperCase(Locale.ROOT), plain.toLowerCase(Locale.ROOT));
        return Stream.concat(reference.spellings().stream(), cases)
                .distinct()
                .filter(each -> !each.equals(reference.typed()))
                .filter(each -> each.equals(otherWidth) ? wasErased(each) : wasErasedCustomer(each))
                .findFirst();
    }

    private boolean wasErased(String reference) {
        return wasErasedCustomer(reference) || !others.erasedAccounts(reference).isEmpty();
    }

    private boolean wasErasedCustomer(String reference) {
        return Stream.of(Customers.Origin.values())
                .anyMatch(origin -> wallets.isErased(wallets.idOf(path(origin, 0, reference))));
    }

    /**
     * The accounts of the erased customers whom an earlier run has paid, by their references. It refuses with {@code busy}
     * while the wallet cannot know whether there was such a run.
     *
     * @param key the idempotency key of the import's payout
     * @param lines the reference in each line of that payout
     * @param vacant those of the references that are {@link #isVacant}
     */
    public Map<String, PublicKey> paidBy(Account issuer, String key, List<String> lines, Set<String> vacant) {
        BlockHash network = nodes.requireNetwork().hash();
        Optional<Payout> stored = payouts.findByIdempotencyKey(network, issuer.wallet(), key);
        if (stored.isPresent()) {
            return among(recipients(stored.get()), lines);
        }
        List<String> erased = lines.stream()
                .distinct()
                .filter(reference ->
                        vacant.contains(reference) || !formerAccounts(reference).isEmpty())
                .toList();
        boolean isLost = !erased.isEmpty()
                && paid.hasMarked(
                        network, issuer, PayoutSubmitter.firstMarks(issuer.wallet(), key), accounts.get(issuer.key()));
        return isLost ? amongLost(lostRecipients(network, issuer), erased, vacant) : Map.of();
    }

    /** Another table may have these positions too. The comparison of the whole payout then refuses it. */
    private Map<String, PublicKey> among(List<PublicKey> recipients, List<String> lines) {
        Map<String, PublicKey> erased = new HashMap<>();
        for (int line = 0; line < Math.min(recipients.size(), lines.size()); line++) {
            PublicKey recipient = recipients.get(line);
            String reference = lines.get(line);
            if (formerAccounts(reference).contains(recipient)
                    || (wallets.isErased(recipient)
                            && others.erasedAccounts(reference).contains(recipient))) {
                erased.put(reference, recipient);
            }
        }
        return erased;
    }

    /** The ledger may have only a part of the payout. A line of the rest keeps the last owner's account. */
    private Map<String, PublicKey> amongLost(Set<PublicKey> recipients, List<String> references, Set<String> vacant) {
        Map<String, PublicKey> erased = new HashMap<>();
        for (String reference : references) {
            List<PublicKey> former = new ArrayList<>(others.erasedAccounts(reference));
            former.addAll(formerAccounts(reference));
            former.stream()
                    .filter(recipients::contains)
                    .findFirst()
                    .or(() -> Optional.of(former.getLast()).filter(_ -> vacant.contains(reference)))
                    .ifPresent(account -> erased.put(reference, account));
        }
        return erased;
    }

    private Set<PublicKey> lostRecipients(BlockHash network, Account issuer) {
        return Sql.chunks(forgotten.idsOf(network, issuer.key(), Integer.MAX_VALUE)).stream()
                .flatMap(ids -> forgotten.byId(network, ids).stream())
                .flatMap(each -> each instanceof AssetTransaction it ? it.operations().stream() : Stream.empty())
                .flatMap(each -> each instanceof Issue issue ? Stream.of(issue.recipient()) : Stream.empty())
                .collect(Collectors.toSet());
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

    /** The oldest first for each origin. Only an erased wallet costs the derivation of a key. */
    private List<PublicKey> formerAccounts(String reference) {
        List<PublicKey> former = new ArrayList<>();
        WalletName name = new WalletName(reference, reference);
        for (Customers.Origin origin : Customers.Origin.values()) {
            for (int number = 0; wallets.isErased(wallets.idOf(path(origin, number, reference))); number++) {
                former.add(wallets.derive(name, path(origin, number, reference)).key());
            }
        }
        return former;
    }

    private static String path(Customers.Origin origin, int generation, String reference) {
        return Generations.path(origin.name(), generation, reference);
    }
}
