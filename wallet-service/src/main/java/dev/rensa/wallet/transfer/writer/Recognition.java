package dev.rensa.wallet.transfer.writer;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.asset.NamedSale;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.VaultException;
import dev.rensa.wallet.key.VaultLockedException;
import dev.rensa.wallet.transfer.Counterparties;
import dev.rensa.wallet.transfer.DivergenceNotice;
import dev.rensa.wallet.transfer.Marks;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.ReconciliationStore;
import dev.rensa.wallet.transfer.RequestMatcher;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferRequest;
import dev.rensa.wallet.transfer.TransferStore;
import dev.rensa.wallet.transfer.fate.ForgottenMatch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Recognises requests in the unknown transactions of their accounts: in those that paid them, and in those that ended
 * them unpaid. It costs nothing for an account without such transactions. Owned by the writer thread.
 */
public final class Recognition {

    /**
     * Signatures that one search spends on cancellations, about a second. A cancellation shows nothing of its request, so
     * each must be tried for each transfer. The remaining transfers wait for the next search.
     */
    private static final int MAX_TRIALS = 5_000;

    private final BlockHash network;
    private final ReconciliationStore store;
    private final Signer signer;
    private final TransferStore transfers;
    private final RequestMatcher matcher;
    private final UsedKeys keys;
    private Set<PublicKey> senders = Set.of();
    private @Nullable DivergenceNotice last;

    Recognition(
            BlockHash network,
            ReconciliationStore store,
            TransferStore transfers,
            Signer signer,
            RequestMatcher matcher) {
        this.network = network;
        this.store = store;
        this.transfers = transfers;
        this.signer = signer;
        this.matcher = matcher;
        this.keys = new UsedKeys(network, store, signer, this::hasContent);
        reload();
    }

    /** Loads the unknown transactions that any replica has announced since the last call. */
    public void refresh() {
        if (!Objects.equals(store.lastDivergence(network).orElse(null), last)) {
            reload();
        }
    }

    /** The same without an announcement. */
    public void reload() {
        last = store.lastDivergence(network).orElse(null);
        List<Account> accounts = store.sendersOfUnknown(network);
        senders = accounts.stream().map(Account::key).collect(Collectors.toSet());
        keys.reload(accounts);
    }

    /** The mark of a new request. */
    Hash markOf(TransferRequest request, TransferId id) {
        String key = request.idempotencyKey();
        return Marks.of(request.from().wallet(), key == null ? null : matcher.markedPart(key), id);
    }

    public @Nullable DivergenceNotice lastDivergence() {
        return last;
    }

    /** Applies a node's view of an account to its queue. */
    public void learn(AccountQueue queue, PublicKey sender, AccountView view) {
        if (!queue.isKnown()) {
            queue.begin(store.nonceAfterFinal(network, sender), view);
        }
        queue.learn(view);
    }

    /** Whether a view has transactions that are not stored. This serves for an account that another replica holds. */
    boolean isBehind(PublicKey sender, AccountView view) {
        return store.isBehind(network, sender, view);
    }

    /** The unknown transactions from a sender to a recipient. */
    List<Transaction> unknown(PublicKey sender, PublicKey recipient) {
        return senders.contains(sender) ? store.unknown(network, sender, Set.of(recipient)) : List.of();
    }

    /** Whether the key of a new request is known to have paid other content. */
    boolean reusesKey(List<Transfer> request) {
        return hasKeyToCompare(request.getFirst())
                && keys.hasTrialsLeft()
                && keys.compare(search(request).unmatched(request)) == ForgottenMatch.Other.KEY_USED;
    }

    /** A filler has the mark of the request that it ends. A request without a key has a mark of its own. */
    private boolean hasKeyToCompare(Transfer transfer) {
        return keys.hasUnknown(transfer.wallet())
                && !transfer.isGapFiller()
                && !Marks.of(transfer.wallet(), null, transfer.id())
                        .equals(transfer.request().mark())
                && !matcher.mayReuseKey(transfer);
    }

    /** Whether the unknown transactions up to the block of a view are stored. */
    public boolean covers(AccountView view) {
        return store.covers(network, view);
    }

    /**
     * The result of a search.
     *
     * @param found the transactions that were signed for transfers
     * @param undecided transfers that were not compared, because the vault is locked or the search took too long
     */
    record Matches(Map<TransferId, Transaction> found, Set<TransferId> undecided) {

        boolean mayBePaid(Transfer transfer) {
            return found.containsKey(transfer.id()) || undecided.contains(transfer.id());
        }

        /** A found transaction may lack some lines of its transfer. */
        boolean isPaidInFull(Transfer transfer) {
            Transaction paid = found.get(transfer.id());
            return (paid instanceof AssetTransaction it && transfer.order() instanceof Order.Assets order)
                    ? order.operations().linesMissingIn(it.operations()) == 0
                    : paid != null;
        }

        /** The transfers that are neither found nor undecided. */
        List<Transfer> unmatched(List<Transfer> transfers) {
            return transfers.stream().filter(each -> !mayBePaid(each)).toList();
        }
    }

    /** Searches for the transactions that pay transfers, and changes nothing. */
    Matches search(List<Transfer> transfers) {
        Matches matches = new Matches(new HashMap<>(), new HashSet<>());
        bySenderOfUnknown(transfers).forEach((sender, own) -> search(sender, own, matches));
        return matches;
    }

    /** No divergence announces the faucet's unknown transactions, so they are always searched. */
    private Map<PublicKey, List<Transfer>> bySenderOfUnknown(List<Transfer> transfers) {
        return transfers.stream()
                .filter(transfer ->
                        senders.contains(transfer.sender()) || transfer.sender().equals(DevelopmentGenesis.faucet()))
                .collect(Collectors.groupingBy(Transfer::sender));
    }

    private void search(PublicKey sender, List<Transfer> transfers, Matches matches) {
        Set<PublicKey> parties = transfers.stream()
                .flatMap(each -> Counterparties.of(each).stream())
                .collect(Collectors.toSet());
        // Transfers got their nonces in order, so the first of several equal payments is usually the right one.
        Map<PublicKey, List<Transaction>> unknown = store.unknown(network, sender, parties).stream()
                .sorted(Comparator.comparingLong(Transaction::nonce))
                .collect(Collectors.groupingBy(Counterparties::first, Collectors.toCollection(ArrayList::new)));
        for (Transfer transfer : transfers) {
            try {
                Counterparties.of(transfer).stream()
                        .flatMap(party -> unknown.getOrDefault(party, List.of()).stream())
                        .filter(each -> pays(each, transfer))
                        .findFirst()
                        .ifPresent(paid -> {
                            Objects.requireNonNull(unknown.get(Counterparties.first(paid)))
                                    .remove(paid);
                            matches.found().put(transfer.id(), paid);
                        });
            } catch (VaultLockedException | VaultException e) {
                matches.undecided().add(transfer.id());
            }
        }
    }

    /**
     * Adds the transactions that ended unpaid transfers. The admission of requests must not use this search, because it
     * does not check the funds of a transfer that is undecided.
     */
    private void searchEnds(PublicKey sender, List<Transfer> unpaid, Matches matches) {
        List<Transaction> own = new ArrayList<>(store.unknown(network, sender, Set.of(sender)));
        own.removeAll(Set.copyOf(matches.found().values()));
        int trials = 0;
        for (Transfer transfer : unpaid) {
            List<Transaction> candidates =
                    own.stream().filter(each -> mayEnd(each, transfer)).toList();
            if (!candidates.isEmpty() && trials >= MAX_TRIALS) {
                matches.undecided().add(transfer.id());
                continue;
            }
            trials += candidates.size();
            try {
                candidates.stream()
                        .filter(each -> signer.isSignedFor(transfer, each))
                        .findFirst()
                        .ifPresent(end -> {
                            own.remove(end);
                            matches.found().put(transfer.id(), end);
                        });
            } catch (VaultLockedException | VaultException e) {
                matches.undecided().add(transfer.id());
            }
        }
    }

    /** A new request names the present id of its sale. One from before a restore may name an id that was renewed since. */
    private boolean hasContent(Transfer transfer, Transaction transaction) {
        if (!transfer.isPaidBy(transaction)) {
            return false;
        }
        boolean isNew = transfer.transactions().isEmpty() && !transfer.isHeld() && !matcher.mayReuseKey(transfer);
        return !(isNew && transaction instanceof AssetTransaction it)
                || NamedSale.allIn(transfer.paidOperations()).equals(NamedSale.allIn(it.operations()));
    }

    private boolean pays(Transaction transaction, Transfer transfer) {
        return hasContent(transfer, transaction)
                && (signer.isSignedFor(transfer, transaction) || paysUnmarked(transaction, transfer));
    }

    /** A signed transfer can still be paid if another nonce than its own was used up. */
    private static boolean mayEnd(Transaction transaction, Transfer transfer) {
        Transaction signed = transfer.transaction();
        return (signed == null || signed.nonce() == transaction.nonce())
                && transfer.order().isCancelledBy(transaction);
    }

    /**
     * A transfer without a mark was signed with fresh randomness, so signing it again proves nothing. It matches a
     * transaction with its nonce or, if it has no nonce yet, with its last valid height.
     */
    private static boolean paysUnmarked(Transaction transaction, Transfer transfer) {
        Long nonce = transfer.nonce();
        return transfer.request().mark() == null
                && (nonce == null
                        ? transaction instanceof CoinTransaction coin
                                && transfer.order() instanceof Order.Coins order
                                && coin.validUntil() == order.validUntil()
                        : transaction.nonce() == nonce);
    }

    /** Compares accepted transfers with the unknown transactions. The result may leave out those without a match. */
    Map<TransferId, ForgottenMatch> compare(List<Transfer> accepted) {
        Matches matches = search(accepted);
        bySenderOfUnknown(matches.unmatched(accepted)).forEach((sender, unpaid) -> searchEnds(sender, unpaid, matches));
        Map<TransferId, ForgottenMatch> result = new HashMap<>();
        matches.undecided().forEach(id -> result.put(id, ForgottenMatch.Other.UNDECIDED));
        matches.found().forEach((id, found) -> result.put(id, new ForgottenMatch.Signed(found)));
        List<Transfer> others = matches.unmatched(accepted);
        compareKeys(others.stream().filter(this::hasKeyToCompare).toList(), result);
        try {
            matcher.repeating(others, !senders.isEmpty()).forEach(id -> result.put(id, ForgottenMatch.Other.REGROUPED));
        } catch (VaultLockedException | VaultException e) {
            others.forEach(each -> result.put(each.id(), ForgottenMatch.Other.UNDECIDED));
        }
        return result;
    }

    /** The lines of a payout share their result. Its earlier lines count too, because they may have left the queue. */
    private void compareKeys(List<Transfer> unmatched, Map<TransferId, ForgottenMatch> result) {
        keys.renewTrials();
        Map<TransferId, TransferId> payouts = transfers.payoutsOf(unmatched.stream()
                .filter(each -> each.request().idempotencyKey() == null)
                .map(Transfer::id)
                .toList());
        Map<TransferId, List<Transfer>> requests = unmatched.stream()
                .collect(Collectors.groupingBy(
                        each -> payouts.getOrDefault(each.id(), each.id()), LinkedHashMap::new, Collectors.toList()));
        requests.forEach((id, lines) -> {
            ForgottenMatch match = keys.hasTrialsLeft() ? keys.compare(lines) : ForgottenMatch.Other.UNDECIDED;
            if (match == ForgottenMatch.Other.NONE && payouts.containsValue(id)) {
                match = keys.compare(transfers.firstUnrecognised(id, UsedKeys.MAX_LINES));
            }
            for (Transfer line : lines) {
                result.put(line.id(), match);
            }
        });
        keys.renewTrials();
    }
}
