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
import java.util.HashSet;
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
 * An erasure leaves a keyed hash of the reference. One of release 0.8 has none, and neither has the repeated erasure of a
 * lost wallet. Such a wallet is found by deriving the ids that the reference gives. Thread-safe.
 */
@Singleton
public final class ErasedCustomers {

    private static final int PAGE = 1_000;

    /**
     * Keys are derived for so many lines whose present wallets a lost payout has not paid, which takes a few seconds. The
     * ledger has the first lines of a payout, so those with a new owner come before the unpaid ones.
     */
    private static final int MAX_NEW_OWNERS = 250;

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

    /** Whether a wallet with this reference was erased, and nobody has the reference since, also in a lost time. */
    public boolean isVacant(String reference) {
        return ownerOf(reference).isEmpty() && wasErased(reference) && !customers.hasLostOwner(reference);
    }

    /** Whether an erased wallet had this reference, in any width. It can take the derivation of some keys. */
    public boolean wasErased(String reference) {
        return wallets.hasErased()
                && (wallets.hasErasedAlike(reference)
                        || !formerOwners(reference).isEmpty());
    }

    /**
     * Another spelling of a new reference, which a stored, a lost or an erased wallet has, or else another line of the
     * table. A reference that has or had a wallet is not new, so customers with both spellings can be moved in again.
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
                .or(() -> Optional.of(typed.inOtherWidth()).filter(customers::hasLostImport))
                .filter(_ -> formerOwners(reference).isEmpty() && !customers.hasLostOwner(reference));
    }

    /** A wallet with recovery words can cost the derivation of keys, so only one spelling is tried for that kind. */
    private Optional<String> erasedSpelling(TypedReference reference) {
        if (!wallets.hasErased()) {
            return Optional.empty();
        }
        String plain = reference.plain();
        Stream<String> cases = Stream.of(plain.toUpperCase(Locale.ROOT), plain.toLowerCase(Locale.ROOT));
        return Stream.concat(reference.spellings().stream(), cases)
                .distinct()
                .filter(each -> !each.equals(reference.typed()))
                .filter(each ->
                        !(each.equals(reference.inOtherWidth()) ? formerOwners(each) : knownOwners(each)).isEmpty())
                .findFirst();
    }

    /**
     * The accounts of the erased customers whom an earlier run has paid, by their references. It refuses with {@code busy}
     * while the wallet cannot know whether there was such a run.
     *
     * @param key the idempotency key of the import's payout
     * @param lines the reference in each line of that payout
     * @param erased those of the references that have no stored wallet, and of which {@link #wasErased} is true
     */
    public Map<String, PublicKey> paidBy(Account issuer, String key, List<String> lines, Set<String> erased) {
        if (!wallets.hasErased()) {
            return Map.of();
        }
        BlockHash network = nodes.requireNetwork().hash();
        Optional<Payout> stored = payouts.findByIdempotencyKey(network, issuer.wallet(), key);
        if (stored.isPresent()) {
            return among(recipients(stored.get()), lines);
        }
        boolean isLost = paid.hasMarked(
                network, issuer, PayoutSubmitter.firstMarks(issuer.wallet(), key), accounts.get(issuer.key()));
        return isLost ? amongLost(lostRecipients(network, issuer), lines, erased) : Map.of();
    }

    /**
     * Only its position identifies a wallet whose erasure has left no hash. Another table may have these positions too.
     * The comparison of the whole payout then refuses it.
     */
    private Map<String, PublicKey> among(List<PublicKey> recipients, List<String> lines) {
        Map<String, PublicKey> erased = new HashMap<>();
        for (int line = 0; line < Math.min(recipients.size(), lines.size()); line++) {
            PublicKey recipient = recipients.get(line);
            String reference = lines.get(line);
            if (wallets.isErasedWithoutHash(recipient) || knownOwners(reference).contains(recipient)) {
                erased.put(reference, recipient);
            }
        }
        return erased;
    }

    /** The ledger may have only a part of the payout. A line of the rest keeps the last owner's account. */
    private Map<String, PublicKey> amongLost(Set<PublicKey> recipients, List<String> lines, Set<String> erased) {
        Set<String> doubtful = new HashSet<>(erased);
        lines.stream()
                .distinct()
                .filter(reference -> ownerOf(reference)
                        .filter(owner -> !recipients.contains(owner))
                        .isPresent())
                .limit(MAX_NEW_OWNERS)
                .forEach(doubtful::add);
        Map<String, PublicKey> found = new HashMap<>();
        for (String reference : Set.copyOf(lines)) {
            List<PublicKey> former = doubtful.contains(reference) ? formerOwners(reference) : knownOwners(reference);
            former.stream()
                    .filter(recipients::contains)
                    .findFirst()
                    .or(() -> former.reversed().stream().findFirst().filter(_ -> isVacant(reference)))
                    .ifPresent(account -> found.put(reference, account));
        }
        return found;
    }

    private Optional<PublicKey> ownerOf(String reference) {
        return wallets.list(WalletQuery.ofReference(reference)).stream()
                .map(wallet -> wallet.accounts().getFirst().key())
                .findFirst();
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

    /** The accounts of all erased wallets that had exactly this reference. It can take the derivation of some keys. */
    private List<PublicKey> formerOwners(String reference) {
        return Stream.concat(others.erasedAccounts(reference).stream(), knownOwners(reference).stream())
                .toList();
    }

    /** Those that a hash or a customer's id shows. Only an erased customer costs the derivation of a key. */
    private List<PublicKey> knownOwners(String reference) {
        List<PublicKey> former = new ArrayList<>(wallets.erasedAccounts(reference));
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
