package dev.rensa.wallet.transfer.writer;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.ShopMark;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.asset.EarningKeys;
import dev.rensa.wallet.key.VaultException;
import dev.rensa.wallet.key.VaultLockedException;
import dev.rensa.wallet.node.CatchUp;
import dev.rensa.wallet.transfer.Counterparties;
import dev.rensa.wallet.transfer.DivergenceNotice;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.ReconciliationStore;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferRefusedException;
import dev.rensa.wallet.transfer.TransferState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Recognises requests in the unknown transactions of their accounts: in those that paid them, and in those that ended
 * them unpaid. It costs nothing for an account without such transactions. Owned by the writer thread.
 */
public final class Recognition {

    private static final Logger LOG = Logger.getLogger(Recognition.class);

    /**
     * Signatures that one search spends on cancellations, about a second. A cancellation shows nothing of its request, so
     * each must be tried for each transfer. The remaining transfers wait for the next search.
     */
    private static final int MAX_TRIALS = 5_000;

    private final TransferJournal journal;
    private final BlockHash network;
    private final ReconciliationStore store;
    private final Signer signer;
    private final CatchUp catchUp;
    private Set<PublicKey> senders = Set.of();
    private @Nullable DivergenceNotice last;

    Recognition(TransferJournal journal, ReconciliationStore store, Signer signer, BooleanSupplier usesSubstitute) {
        this.journal = journal;
        this.network = journal.network();
        this.store = store;
        this.signer = signer;
        this.catchUp = new CatchUp(journal.now(), usesSubstitute, this::covers);
        refresh();
    }

    public CatchUp catchUp() {
        return catchUp;
    }

    /**
     * The highest nonce that is safe while lost payments may be hidden. The first hidden payment has this nonce too, so
     * the ledger then refuses the new one.
     */
    long nonceAfterProven(PublicKey sender) {
        return store.unknown(network, sender).stream()
                .mapToLong(each -> each.nonce() + 1)
                .reduce(store.nonceAfterFinal(network, sender), Math::max);
    }

    /** Loads the unknown transactions that any replica has stored since the last call. */
    public void refresh() {
        DivergenceNotice latest = store.lastDivergence(network).orElse(null);
        if (!Objects.equals(latest, last)) {
            senders = store.sendersOfUnknown(network);
            last = latest;
        }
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

    /**
     * The unknown transactions from a sender to a recipient.
     *
     * @param isReconciled whether this replica knows already that all used nonces are explained
     * @throws TransferRefusedException if the view has transactions that are not stored yet
     */
    List<Transaction> unknown(PublicKey sender, PublicKey recipient, AccountView view, boolean isReconciled) {
        if (!isReconciled && view.pendingNextNonce() > store.nonceAfterFinal(network, sender)) {
            if (isBehind(sender, view)) {
                throw TransferRefusedException.reconciling();
            }
            refresh();
        }
        return senders.contains(sender) ? store.unknown(network, sender, Set.of(recipient)) : List.of();
    }

    /**
     * Whether unknown issues were signed with the key of a payout, but for other lines. A line that has moved has another
     * mark, so it would be paid again. The first transfer is compared with all issues, because all recipients may differ.
     */
    boolean hasIssuedOtherLines(List<Transfer> payout) {
        refresh();
        if (bySenderOfUnknown(payout).isEmpty()) {
            return false;
        }
        Transfer first = payout.getFirst();
        List<AssetTransaction> issues = store.unknown(network, first.sender()).stream()
                .flatMap(each -> each instanceof AssetTransaction it ? Stream.of(it) : Stream.empty())
                .filter(each -> each.operations().stream()
                        .anyMatch(line ->
                                line instanceof Issue && ShopMark.in(line).isEmpty()))
                .toList();
        for (Transfer transfer : payout) {
            Set<PublicKey> recipients = Set.copyOf(Counterparties.of(transfer));
            if (issues.stream()
                    .filter(each -> transfer.id().equals(first.id())
                            || each.operations().stream()
                                    .anyMatch(line -> line instanceof Issue it && recipients.contains(it.recipient())))
                    .limit(MAX_TRIALS)
                    .anyMatch(each -> !transfer.isPaidBy(each) && signer.isSignedFor(transfer, each))) {
                return true;
            }
        }
        return false;
    }

    /** Whether the unknown transactions up to the block of a view are stored. */
    public boolean covers(AccountView view) {
        return store.covers(network, view);
    }

    /** Whether the stored blocks reach a height. */
    public boolean covers(long height) {
        return store.followedUpTo(network, Long.MAX_VALUE)
                .filter(tip -> tip.height() >= height)
                .isPresent();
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

    private boolean pays(Transaction transaction, Transfer transfer) {
        return transfer.isPaidBy(transaction)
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

    /**
     * Gives transfers the unknown transactions that were signed for them, without committing.
     *
     * @return the transfers that no unknown transaction pays or ends
     */
    public List<Transfer> adopt(List<Transfer> transfers) {
        Matches matches = search(transfers);
        bySenderOfUnknown(matches.unmatched(transfers))
                .forEach((sender, unpaid) -> searchEnds(sender, unpaid, matches));
        for (Transfer transfer : transfers) {
            Transaction found = matches.found().get(transfer.id());
            if (found != null) {
                adopt(transfer, found);
            }
        }
        return matches.unmatched(transfers);
    }

    private void adopt(Transfer transfer, Transaction found) {
        Optional<Transfer> rival = journal.open()
                .queue(transfer.sender())
                .holderOf(found.nonce())
                .filter(holder -> !holder.id().equals(transfer.id()));
        if (rival.isEmpty()) {
            LOG.warnf(
                    "transfer %s is not paid again: it was signed as transaction %s, which the database did not know",
                    transfer.id(), found.id());
            journal.adopt(transfer, found);
        } else if (transfer.state() != TransferState.REQUESTED) {
            // It gives up its own nonce, because the rival may be waiting for that one.
            journal.step(
                    transfer,
                    transfer.released(journal.now()),
                    "its transaction " + found.id() + " has the nonce of transfer "
                            + rival.get().id());
        }
    }

    /**
     * Ends the earnings that a forgotten transaction has paid together with other lines, or of which it has paid a
     * part. Their sales then look for their points one by one.
     *
     * @param unmatched the result of {@link #adopt(List)}
     * @return the transfers that may get a nonce
     */
    List<Transfer> endRegrouped(List<Transfer> unmatched) {
        List<Transfer> earnings = unmatched.stream()
                .filter(each -> each.isSharedEarning()
                        || EarningKeys.isSingle(each.request().idempotencyKey()))
                .toList();
        if (earnings.isEmpty()) {
            return unmatched;
        }
        Set<TransferId> stopped = new HashSet<>(store.withFoundEarnings(earnings));
        for (Transfer earning : earnings) {
            try {
                if (stopped.contains(earning.id()) || hasUnknownLine(earning)) {
                    stopped.add(earning.id());
                    // Its sales must name it before it ends, or they would not notice that end.
                    journal.commit();
                    journal.end(
                            earning,
                            TransferState.FAILED,
                            TransferJournal.ENDED_BEFORE,
                            "some of these points were given before the wallet's database went back");
                }
            } catch (VaultLockedException | VaultException e) {
                stopped.add(earning.id());
            }
        }
        return unmatched.stream().filter(each -> !stopped.contains(each.id())).toList();
    }

    /** Searches the unknown transactions with one issue, which are stored under its recipient. */
    private boolean hasUnknownLine(Transfer earning) {
        if (bySenderOfUnknown(List.of(earning)).isEmpty()) {
            return false;
        }
        return store.unknown(network, earning.sender(), Set.copyOf(Counterparties.of(earning))).stream()
                .anyMatch(each -> each instanceof AssetTransaction it
                        && it.operations().stream().anyMatch(line -> hasLine(earning, line))
                        && (earning.isSharedEarning() || signer.isSharedEarning(earning, it)));
    }

    /** The tags of tills are not compared, because a sale can return without its till. */
    private static boolean hasLine(Transfer earning, AssetOperation line) {
        Optional<PublicKey> shop = ShopMark.in(line).map(ShopMark::shop);
        return line instanceof Issue paid
                && earning.paidOperations().stream()
                        .anyMatch(each -> each instanceof Issue own
                                && own.recipient().equals(paid.recipient())
                                && own.asset().equals(paid.asset())
                                && own.amount() == paid.amount()
                                && ShopMark.plainMemo(own).equals(ShopMark.plainMemo(paid))
                                && (shop.isEmpty()
                                        || shop.equals(ShopMark.in(own).map(ShopMark::shop))));
    }
}
