package dev.rensa.wallet.transfer.dbrestore;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.asset.NamedSale;
import dev.rensa.wallet.key.VaultException;
import dev.rensa.wallet.key.VaultLockedException;
import dev.rensa.wallet.transfer.Counterparties;
import dev.rensa.wallet.transfer.Marks;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.RequestMatcher;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferRefusedException;
import dev.rensa.wallet.transfer.TransferStore;
import dev.rensa.wallet.transfer.fate.ForgottenMatch;
import dev.rensa.wallet.transfer.writer.Signer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Finds the forgotten transaction that has paid a request, or that has ended the request unpaid. An account without
 * forgotten transactions causes no work. Owned by the writer thread.
 */
final class Recognition {

    /** The most transfers of a sender that are examined behind a transfer whose background search is pending. */
    private static final int MAX_AHEAD = 1_000;

    private final BlockHash network;
    private final ForgottenStore store;
    private final Signer signer;
    private final TransferStore transfers;
    private final RequestMatcher matcher;
    private final UsedKeys keys;
    private final ForgottenIndex index;
    private final Consumer<PublicKey> resume;

    Recognition(
            BlockHash network,
            ForgottenStore store,
            TransferStore transfers,
            Signer signer,
            RequestMatcher matcher,
            ForgottenIndex index,
            Consumer<PublicKey> resume) {
        this.network = network;
        this.store = store;
        this.transfers = transfers;
        this.signer = signer;
        this.matcher = matcher;
        this.index = index;
        this.resume = resume;
        this.keys = new UsedKeys(index, this::hasContent);
        index.refresh(network);
    }

    /** The forgotten transactions from a sender to a recipient. */
    List<Transaction> forgotten(PublicKey sender, PublicKey recipient) {
        return index.senders().contains(sender) ? store.between(network, sender, Set.of(recipient)) : List.of();
    }

    /** Whether the key of a new request is known to have paid other content. */
    boolean reusesKey(List<Transfer> request) throws ComparisonPendingException {
        if (!hasKeyToCompare(request.getFirst())) {
            return false;
        }
        List<Transfer> first = request.subList(0, Math.min(UsedKeys.MAX_LINES, request.size()));
        List<Transfer> unmatched = searchPayments(first).requireComplete().unmatched(first);
        if (unmatched.size() < first.size() && first.size() < request.size()) {
            unmatched = searchPayments(request).requireComplete().unmatched(request);
        }
        return keys.compare(unmatched) == ForgottenMatch.Other.KEY_USED;
    }

    /** A gap filler is left out, because it has the mark of the request that it ends. */
    private boolean hasKeyToCompare(Transfer transfer) {
        return index.signaturesOf(transfer.wallet()) != null
                && !transfer.isGapFiller()
                && isRepeatable(transfer)
                && !matcher.mayReuseKey(transfer);
    }

    /** A request without an idempotency key has a mark that no repetition can have. */
    private static boolean isRepeatable(Transfer transfer) {
        return !Marks.of(transfer.wallet(), null, transfer.id())
                .equals(transfer.request().mark());
    }

    /**
     * The result of a search.
     *
     * @param found the transactions that were signed for transfers
     * @param undecided transfers that were not compared, because the vault is locked or the background still works
     * @param pending the last work of the background for each sender
     */
    record Matches(
            Map<TransferId, Transaction> found,
            Set<TransferId> undecided,
            Map<PublicKey, ComparisonPendingException> pending) {

        Matches requireComplete() throws ComparisonPendingException {
            if (!pending.isEmpty()) {
                throw pending.values().iterator().next();
            }
            return this;
        }

        boolean mayBePaid(Transfer transfer) {
            return found.containsKey(transfer.id()) || undecided.contains(transfer.id());
        }

        /** The matching transaction may lack some lines of the transfer. */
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

    /**
     * Searches for the transactions that pay a new request, and changes nothing.
     *
     * @throws TransferRefusedException while the background searches
     */
    Matches search(List<Transfer> request) {
        try {
            return searchPayments(
                            request.stream().filter(Recognition::isRepeatable).toList())
                    .requireComplete();
        } catch (ComparisonPendingException e) {
            throw e.refusal();
        }
    }

    private Matches searchPayments(List<Transfer> transfers) {
        Matches matches = new Matches(new HashMap<>(), new HashSet<>(), new HashMap<>());
        bySenderOfForgotten(transfers)
                .forEach((sender, own) -> match(sender, own, Counterparties::of, this::pays, matches));
        return matches;
    }

    /** No divergence announces the faucet's forgotten transactions, so they are always searched. */
    private Map<PublicKey, List<Transfer>> bySenderOfForgotten(List<Transfer> transfers) {
        return transfers.stream()
                .filter(transfer -> index.senders().contains(transfer.sender())
                        || transfer.sender().equals(DevelopmentGenesis.faucet()))
                .collect(Collectors.groupingBy(Transfer::sender));
    }

    /** Matches each transfer with the first fitting forgotten transaction to one of the given counterparties. */
    private void match(
            PublicKey sender,
            List<Transfer> own,
            Function<Transfer, List<PublicKey>> parties,
            BiPredicate<Transaction, Transfer> fits,
            Matches matches) {
        if (!index.frequentRecipients(sender).isEmpty()) {
            // The signatures in memory must be as recent as a read of the database.
            index.refresh(network);
        }
        Set<PublicKey> rare = own.stream()
                .flatMap(each -> parties.apply(each).stream().filter(party -> !isSearchedByMark(each, party)))
                .collect(Collectors.toSet());
        Map<PublicKey, List<Transaction>> stored =
                store.between(network, sender, rare).stream().collect(Collectors.groupingBy(Counterparties::first));
        Set<TransactionId> taken =
                matches.found().values().stream().map(Transaction::id).collect(Collectors.toCollection(HashSet::new));
        int ahead = 0;
        for (Transfer transfer : own) {
            if (matches.pending().containsKey(sender) && ++ahead > MAX_AHEAD) {
                matches.undecided().add(transfer.id());
                continue;
            }
            try {
                candidates(transfer, parties.apply(transfer), stored).stream()
                        .filter(each -> !taken.contains(each.id()) && fits.test(each, transfer))
                        .findFirst()
                        .ifPresent(found -> {
                            taken.add(found.id());
                            matches.found().put(transfer.id(), found);
                        });
            } catch (ComparisonPendingException e) {
                matches.pending().put(sender, e);
                matches.undecided().add(transfer.id());
            } catch (VaultLockedException | VaultException e) {
                matches.undecided().add(transfer.id());
            }
        }
    }

    private boolean isSearchedByMark(Transfer transfer, PublicKey party) {
        return transfer.request().mark() != null
                && index.signaturesOf(transfer.wallet()) != null
                && index.frequentRecipients(transfer.sender()).contains(party);
    }

    /** Transfers got their nonces in order, so the first of several equal payments is usually the right one. */
    private List<Transaction> candidates(
            Transfer transfer, List<PublicKey> parties, Map<PublicKey, List<Transaction>> stored)
            throws ComparisonPendingException {
        List<Transaction> candidates = new ArrayList<>();
        for (PublicKey party : parties) {
            List<Transaction> ofParty = isSearchedByMark(transfer, party)
                    ? signedFor(transfer, party)
                    : stored.getOrDefault(party, List.of());
            ofParty.stream()
                    .filter(each -> each.sender().equals(transfer.sender()))
                    .sorted(Comparator.comparingLong(Transaction::nonce))
                    .forEach(candidates::add);
        }
        return candidates;
    }

    private List<Transaction> signedFor(Transfer transfer, PublicKey party) throws ComparisonPendingException {
        boolean needsAllLater = transfer.request().idempotencyKey() != null && hasKeyToCompare(transfer);
        return Objects.requireNonNull(index.signaturesOf(transfer.wallet()))
                .signedWith(Objects.requireNonNull(transfer.request().mark()), party, needsAllLater);
    }

    /**
     * A new refund must name the present id of its sale. A refund from before a restore may name an id that has been
     * renewed since.
     */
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

    /**
     * Whether a transaction cancels a transfer. For a signed transfer, only a cancellation with the same nonce counts.
     */
    private boolean ends(Transaction transaction, Transfer transfer) {
        Transaction signed = transfer.transaction();
        return (signed == null || signed.nonce() == transaction.nonce())
                && transfer.order().isCancelledBy(transaction)
                && signer.isSignedFor(transfer, transaction);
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

    /** Compares accepted transfers with the forgotten transactions. The result may leave out those without a match. */
    Map<TransferId, ForgottenMatch> compare(List<Transfer> accepted) {
        Matches matches = searchPayments(accepted);
        bySenderOfForgotten(matches.unmatched(accepted))
                .forEach((sender, unpaid) -> match(sender, unpaid, _ -> List.of(sender), this::ends, matches));
        matches.pending().forEach((sender, pending) -> index.resumeAfter(pending, sender, resume));
        Map<TransferId, ForgottenMatch> result = new HashMap<>();
        matches.undecided().forEach(id -> result.put(id, ForgottenMatch.Other.UNDECIDED));
        matches.found().forEach((id, found) -> result.put(id, new ForgottenMatch.Signed(found)));
        List<Transfer> others = matches.unmatched(accepted);
        compareKeys(others.stream().filter(this::hasKeyToCompare).toList(), result);
        try {
            matcher.repeating(others, !index.senders().isEmpty())
                    .forEach(id -> result.put(id, ForgottenMatch.Other.REGROUPED));
        } catch (VaultLockedException | VaultException e) {
            others.forEach(each -> result.put(each.id(), ForgottenMatch.Other.UNDECIDED));
        }
        return result;
    }

    /**
     * The lines of a payout share one result. Earlier lines of the payout count too, also if they have left the queue.
     */
    private void compareKeys(List<Transfer> unmatched, Map<TransferId, ForgottenMatch> result) {
        Map<TransferId, TransferId> payouts = transfers.payoutsOf(unmatched.stream()
                .filter(each -> each.request().idempotencyKey() == null)
                .map(Transfer::id)
                .toList());
        Map<TransferId, List<Transfer>> requests = unmatched.stream()
                .collect(Collectors.groupingBy(
                        each -> payouts.getOrDefault(each.id(), each.id()), LinkedHashMap::new, Collectors.toList()));
        Map<PublicKey, Integer> waiting = new HashMap<>();
        Map<PublicKey, ComparisonPendingException> pending = new HashMap<>();
        requests.forEach((id, lines) -> {
            ForgottenMatch match = ForgottenMatch.Other.UNDECIDED;
            PublicKey sender = lines.getFirst().sender();
            try {
                if (waiting.getOrDefault(sender, 0) < MAX_AHEAD) {
                    match = compareKey(id, lines, payouts.containsValue(id));
                }
            } catch (ComparisonPendingException e) {
                waiting.merge(sender, 1, Integer::sum);
                pending.put(sender, e);
            }
            for (Transfer line : lines) {
                result.put(line.id(), match);
            }
        });
        pending.forEach((sender, last) -> index.resumeAfter(last, sender, resume));
    }

    private ForgottenMatch compareKey(TransferId request, List<Transfer> lines, boolean isPayout)
            throws ComparisonPendingException {
        ForgottenMatch match = keys.compare(lines);
        return match == ForgottenMatch.Other.NONE && isPayout
                ? keys.compare(transfers.firstUnrecognised(request, UsedKeys.MAX_LINES))
                : match;
    }
}
