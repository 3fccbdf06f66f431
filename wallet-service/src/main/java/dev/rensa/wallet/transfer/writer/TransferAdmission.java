package dev.rensa.wallet.transfer.writer;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetOperation.Redeem;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.wallet.asset.OpenOperations;
import dev.rensa.wallet.asset.OperationList;
import dev.rensa.wallet.asset.PlanningInput;
import dev.rensa.wallet.asset.PlanningState;
import dev.rensa.wallet.asset.RedemptionParts;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.transfer.Companion;
import dev.rensa.wallet.transfer.Marks;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.PayoutRequest;
import dev.rensa.wallet.transfer.RequestMatcher;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferRefusedException;
import dev.rensa.wallet.transfer.TransferRequest;
import dev.rensa.wallet.transfer.TransferStore;
import dev.rensa.wallet.transfer.Transition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether an account can take further requests, and adds them to the open transfers. Owned by the writer
 * thread.
 */
final class TransferAdmission {

    private final RequestMatcher matcher;
    private final TransferJournal journal;
    private final AccountLeases leases;
    private final NonceSync nonceSync;
    private final ForgottenPayments forgottenPayments;
    private final RefundLimit refunds;
    private final TransferStore store;

    TransferAdmission(
            TransferJournal journal,
            AccountLeases leases,
            NonceSync nonceSync,
            ForgottenPayments forgottenPayments,
            RefundLimit refunds,
            TransferStore store,
            RequestMatcher matcher) {
        this.matcher = matcher;
        this.journal = journal;
        this.leases = leases;
        this.nonceSync = nonceSync;
        this.forgottenPayments = forgottenPayments;
        this.refunds = refunds;
        this.store = store;
    }

    /** Reads with one query what these requests need to know about the accounts that other replicas serve. */
    ForeignSpending.Stored readForeign(List<TransferRequest> requests) {
        return readForeign(requests.stream()
                .filter(request -> request.planning() != null)
                .map(request -> request.from().key()));
    }

    private ForeignSpending.Stored readForeign(Stream<PublicKey> senders) {
        Set<PublicKey> foreign = senders.filter(sender -> !leases.holds(sender)).collect(Collectors.toSet());
        return new ForeignSpending.Stored(store.open(journal.network(), foreign));
    }

    /**
     * Adds a request without committing, and returns the first steps of its transfers. Only a sale can have several.
     *
     * @param view the sender's account as a node sees it
     * @param foreign was read for this request, after the last commit
     * @throws TransferRefusedException if the account cannot pay it, or too many are open
     */
    List<Transition> request(TransferRequest request, AccountView view, ForeignSpending.Stored foreign) {
        List<TransferRequest> parts = partsOf(request, view, foreign);
        List<Transfer> offered = (parts.isEmpty() ? Stream.of(request) : parts.stream())
                .map(this::transferOf)
                .toList();
        forgottenPayments.requireUnusedKey(
                offered, request.approval() == null && !request.actor().equals(Transition.WALLET));
        List<Transfer> planned = checkFundsAndLots(offered, view, request.planning(), foreign);
        Optional.ofNullable(request.companion()).ifPresent(Companion::check);
        List<Transfer> admitted = add(planned);
        if (parts.isEmpty()) {
            return List.of(Transition.accepted(admitted.getFirst(), request));
        }
        Companion rows = Objects.requireNonNull(request.companion());
        parts.set(0, parts.getFirst().with(_ -> rows.writeParts(admitted)));
        return IntStream.range(0, parts.size())
                .mapToObj(index -> Transition.accepted(admitted.get(index), parts.get(index)))
                .toList();
    }

    /**
     * Divides a sale, or returns no parts. A sale that the database has forgotten must be divided as before, because
     * the {@link ForgottenPayments} compares amounts.
     */
    private List<TransferRequest> partsOf(TransferRequest request, AccountView view, ForeignSpending.Stored foreign) {
        List<TransferRequest> requests = new ArrayList<>();
        PlanningInput planning = request.planning();
        if (planning == null || planning.division() == PlanningInput.Division.NONE) {
            return requests;
        }
        Order.Assets order = (Order.Assets) request.order();
        OperationList list = order.operations();
        Redeem whole = (Redeem) list.requested().getFirst();
        RedemptionParts parts = new RedemptionParts(whole, planning.state());
        if (!parts.arePossible()) {
            return requests;
        }
        PublicKey sender = request.from().key();
        AccountQueue queue = journal.open().queue(sender);
        Map<Integer, Long> amounts = parts.paidBy(forgottenPayments.between(sender, whole.shop(), view));
        if (amounts.isEmpty() && planning.division() == PlanningInput.Division.ALLOWED) {
            amounts = parts.fromLots(list.definition(whole.asset()), reservedLots(queue, planning.state(), foreign));
        }
        amounts.forEach((number, units) -> {
            OperationList part =
                    OperationList.of(list.definitions(), List.of(parts.part(number, units)), list.validUntilMillis());
            requests.add(new TransferRequest(
                    request.network(),
                    request.from(),
                    new Order.Assets(part, order.fee(), order.memo()),
                    parts.memo(number).key(Objects.requireNonNull(request.idempotencyKey())),
                    request.requestHash(),
                    request.actor()));
        });
        return requests;
    }

    /**
     * Adds the lines of a payout, all or none, without committing.
     *
     * @throws TransferRefusedException if the account cannot pay all of them, or too many are open
     */
    List<Transfer> request(PayoutRequest payout, AccountView view) {
        List<Transfer> lines = linesOf(payout);
        forgottenPayments.requireUnusedKey(lines, true);
        return add(checkFundsAndLots(payout, lines, view));
    }

    private Transfer transferOf(TransferRequest request) {
        long now = journal.now();
        TransferId id = journal.nextId(now);
        String key = request.idempotencyKey();
        Hash mark = Marks.of(request.from().wallet(), key == null ? null : matcher.markedPart(key), id);
        return Transfer.requested(id, request, mark, kindOf(request.order()), now);
    }

    /**
     * Plans the lines of a payout, but adds nothing. It does not compare the key with forgotten transactions: the trial of
     * a move-in must pass after a restore, so that the customers get their wallets back.
     */
    List<Transfer> check(PayoutRequest payout, AccountView view) {
        return checkFundsAndLots(payout, linesOf(payout), view);
    }

    private List<Transfer> linesOf(PayoutRequest payout) {
        List<Transfer> lines = new ArrayList<>(payout.orders().size());
        int line = 0;
        for (Order order : payout.orders()) {
            long now = journal.now();
            lines.add(Transfer.requested(
                    journal.nextId(now),
                    new TransferRequest(
                                    payout.network(), payout.from(), order, null, payout.requestHash(), payout.actor())
                            .with(payout.notes().get(lines.size()), payout.requestHash()),
                    Marks.ofLine(payout.from().wallet(), payout.idempotencyKey(), line),
                    kindOf(order),
                    now));
            line += order.lines();
        }
        return lines;
    }

    private List<Transfer> checkFundsAndLots(PayoutRequest payout, List<Transfer> lines, AccountView view) {
        ForeignSpending.Stored foreign = readForeign(
                payout.planning() == null
                        ? Stream.empty()
                        : Stream.of(payout.from().key()));
        return checkFundsAndLots(lines, view, payout.planning(), foreign);
    }

    private static void requireTimeLeft(Transfer transfer) {
        long now = transfer.request().createdAtMillis();
        if (transfer.isOverdue(now)) {
            throw new TransferRefusedException(new Rejection(
                    RejectionReason.EXPIRED, "`validUntilMillis` has passed; the wallet's time is " + now));
        }
    }

    private static String kindOf(Order order) {
        return switch (order) {
            case Order.Coins _ -> Transfer.PAYMENT;
            case Order.Assets _ -> Transfer.ASSETS;
        };
    }

    private List<Transfer> checkFundsAndLots(
            List<Transfer> offered,
            AccountView view,
            @Nullable PlanningInput planning,
            ForeignSpending.Stored foreign) {
        PublicKey sender = offered.getFirst().sender();
        boolean here = leases.holds(sender);
        AccountQueue queue = journal.open().queue(sender);
        if (here) {
            queue.use(journal.now());
            nonceSync.apply(sender, view);
        }
        Funds.requireRoom(
                journal.open().lines(),
                offered.stream().mapToInt(each -> each.order().lines()).sum());
        long reservedMon;
        if (here) {
            reservedMon = queue.reservedMon(view.nextNonce());
        } else {
            // Coins need only a sum, and the database adds up a long queue faster than it sends the rows.
            long stored = planning == null
                    ? store.reservedMon(journal.network(), sender, view.nextNonce())
                    : foreign.reservedMon(sender, view.nextNonce());
            reservedMon = journal.foreignSpending().reservedMon(sender, stored);
        }
        List<Transfer> requested =
                planning == null ? offered : affordable(offered, view.balance() - reservedMon, planning.minimumFee());
        Function<Predicate<Transfer>, List<Transfer>> planner = isPaid -> {
            List<Transfer> unknown = requested.stream().filter(isPaid.negate()).toList();
            unknown.forEach(TransferAdmission::requireTimeLeft);
            long unpaid = cost(unknown);
            if (unpaid > 0) {
                Funds.requirePayable(unpaid, view, reservedMon);
            }
            return planning == null
                    ? requested
                    : new AssetAdmission(each -> refunds.excess(each, () -> openOf(sender)))
                            .plan(requested, planning.state(), reservedLots(queue, planning.state(), foreign), isPaid);
        };
        try {
            return planner.apply(_ -> false);
        } catch (TransferRefusedException _) {
            return forgottenPayments.planAfterRefusal(requested, view, planner);
        }
    }

    Optional<Set<Integer>> unpaid(TransferRequest request, AccountView view) {
        return forgottenPayments.unpaid(List.of(transferOf(request)), view);
    }

    Optional<Set<Integer>> unpaid(PayoutRequest payout, AccountView view) {
        return forgottenPayments.unpaid(linesOf(payout), view);
    }

    Optional<Boolean> hasMarked(Account payer, List<Hash> marks, AccountView view) {
        return forgottenPayments.hasMarked(payer, marks, view);
    }

    List<Transaction> forgotten(PublicKey sender, PublicKey counterparty, AccountView view) {
        return forgottenPayments.beforeRefusal(sender, counterparty, view);
    }

    private List<Transfer> add(List<Transfer> admitted) {
        PublicKey sender = admitted.getFirst().sender();
        if (leases.holds(sender)) {
            admitted.forEach(journal.open()::add);
        } else {
            journal.foreignSpending().add(sender, cost(admitted), admitted);
        }
        return admitted;
    }

    /** A fee that the wallet chose must not be the reason for a refusal. */
    private static List<Transfer> affordable(List<Transfer> offered, long availableMon, @Nullable Amount minimumFee) {
        if (minimumFee == null || cost(offered) <= availableMon) {
            return offered;
        }
        return offered.stream()
                .map(each -> AssetAdmission.withLeastFee(each, minimumFee))
                .toList();
    }

    /** Reads afresh. A refund that was read before it got its transaction would count again once it is mined. */
    private Collection<Transfer> openOf(PublicKey sender) {
        return leases.holds(sender)
                ? journal.open().all()
                : Stream.concat(
                                store.open(journal.network(), sender).stream(),
                                journal.foreignSpending().of(sender).stream())
                        .toList();
    }

    private OpenOperations reservedLots(
            AccountQueue queue, PlanningState planningState, ForeignSpending.Stored foreign) {
        if (leases.holds(planningState.sender())) {
            return queue.reservedLots(planningState.nextNonce());
        }
        LotReservations reserved = new LotReservations();
        foreign.of(planningState.sender()).forEach(reserved::add);
        journal.foreignSpending().of(planningState.sender()).forEach(reserved::add);
        return reserved.from(planningState.nextNonce());
    }

    private static long cost(List<Transfer> transfers) {
        return Funds.cost(transfers.stream().map(Transfer::order).toList());
    }
}
