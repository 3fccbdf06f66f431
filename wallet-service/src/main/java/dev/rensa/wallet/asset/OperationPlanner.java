package dev.rensa.wallet.asset;

import dev.rensa.protocol.api.Problem;
import dev.rensa.protocol.api.asset.OperationView;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.AssetTotals;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.execution.BlockContext;
import dev.rensa.protocol.execution.LotChange;
import dev.rensa.protocol.execution.OperationRules;
import dev.rensa.protocol.execution.StateOverlay;
import dev.rensa.protocol.state.AssetState;
import dev.rensa.protocol.state.LotKey;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Certify;
import dev.rensa.protocol.transaction.AssetOperation.Clear;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetOperation.Movement;
import dev.rensa.protocol.transaction.AssetOperation.Reclaim;
import dev.rensa.protocol.transaction.AssetOperation.Redeem;
import dev.rensa.protocol.transaction.AssetOperation.Refund;
import dev.rensa.protocol.transaction.AssetOperation.Revoke;
import dev.rensa.protocol.transaction.AssetOperation.Send;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.protocol.transaction.Leg;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the lots of requests, those that expire first, and checks the result with the protocol's rules. Each request
 * sees the effects of those that were planned before it. Not thread-safe.
 */
public final class OperationPlanner {

    /** Expired lots that one transaction clears. The following transactions clear the rest. */
    private static final int MAX_CLEARED = 10;

    /** The amount of a part that the rules must refuse. Such a part is never signed. */
    private static final long UNPAYABLE = Long.MAX_VALUE;

    private final PlanningState initial;
    private final OpenOperations open;
    private final StateOverlay state;
    private final BlockContext context;

    /** The lots that may have an amount, in the order of their last days. */
    private final NavigableSet<LotKey> lots;

    private final List<LotKey> expired;

    /**
     * The result for one list of operations.
     *
     * @param operations to sign; none if nothing can be carried out
     */
    public record Plan(List<AssetOperation> operations, List<Obstacle> obstacles) {}

    /**
     * Starts from the state that a node has reported.
     *
     * @param open the sender's transfers that this state does not contain yet
     */
    public OperationPlanner(PlanningState initial, OpenOperations open) {
        this.initial = initial;
        this.open = open;
        this.state = new StateOverlay(initial.after(open));
        // The preparer has refused what the network's rules lack.
        this.context = new BlockContext(RulesVersion.NEWEST, initial.timeMillis(), initial.coinSymbol());
        this.lots = new TreeSet<>(initial.lots().keySet());
        this.expired = new ArrayList<>(initial.expired());
    }

    /** Plans the operations of one transfer. Only the lines of a payout can be left out. */
    public Plan plan(OperationList list) {
        List<AssetOperation> planned = new ArrayList<>();
        List<Obstacle> obstacles = new ArrayList<>();
        for (int index = 0; index < list.requested().size(); index++) {
            int position = index;
            Optional<Rejection> broken = earlierObstacle(list, list.requested().get(index), obstacles)
                    .or(() -> plan(list, position, planned));
            if (broken.isPresent()) {
                obstacles.add(
                        new Obstacle(index, broken.get().reason(), broken.get().detail()));
                if (!list.isSeparable()) {
                    return new Plan(List.of(), obstacles);
                }
            }
        }
        // The receipt of a `certify` serves as proof of a day's totals, and should show nothing else.
        if (!planned.isEmpty() && planned.stream().noneMatch(Certify.class::isInstance)) {
            addClearing(planned);
        }
        return new Plan(planned, obstacles);
    }

    /** What an operation needs and what its account has, after {@link #plan} has found that too little. */
    public Optional<Problem.Figures> shortage(OperationList list, int index) {
        return switch (list.requested().get(index)) {
            case Movement it
            when !OperationList.takesAll(it) ->
                Optional.of(figures(list.definition(it.asset()), it.amount(), lotsOf(it, list.definition(it.asset()))));
            case HoldOperation.Place it -> shortage(list, it.terms().held());
            case HoldOperation.Take it
            when it.terms().hasPrice() -> shortage(list, it.terms().price());
            default -> Optional.empty();
        };
    }

    private Optional<Problem.Figures> shortage(OperationList list, Leg leg) {
        if (leg.isCoins()) {
            return Optional.empty();
        }
        AssetDefinition asset = list.definition(leg.asset());
        return Optional.of(figures(
                asset,
                leg.amount(),
                leg.lastDay().equals(Placeholders.ANY_LOT)
                        ? unexpired(initial.sender(), leg.asset(), asset)
                        : Set.of(new LotKey(initial.sender(), leg.asset(), leg.lastDay()))));
    }

    private Problem.Figures figures(AssetDefinition asset, long needed, Set<LotKey> held) {
        return new Problem.Figures(asset.symbol(), asset.toQuantity(needed), asset.toQuantity(total(held)), null);
    }

    /** What each reclaim of everything finds when its turn comes, by its position. Obstacles are passed over. */
    public Map<Integer, Long> ceilings(OperationList list) {
        Map<Integer, Long> ceilings = new HashMap<>();
        List<AssetOperation> planned = new ArrayList<>();
        for (int index = 0; index < list.requested().size(); index++) {
            if (list.requested().get(index) instanceof Movement requested && OperationList.takesAll(requested)) {
                ceilings.put(index, total(unexpired(requested, list.definition(requested.asset()))));
            }
            var _ = plan(list, index, planned);
        }
        return ceilings;
    }

    /** Why the rules refuse operations that were planned earlier, if they do. */
    public Optional<Rejection> refusal(List<AssetOperation> operations) {
        return applyAll(
                operations.stream().filter(each -> !(each instanceof Clear)).toList());
    }

    /** Whether operations clear a lot that has not expired. A node that lies can cause such a plan. */
    public boolean clearsTooEarly(List<AssetOperation> operations) {
        return operations.stream().anyMatch(each -> each instanceof Clear it && isUnexpired(it.asset(), it.lastDay()));
    }

    private boolean isUnexpired(AssetId id, Day lastDay) {
        AssetState asset = initial.assets().get(id);
        return asset != null && !lastDay.isBefore(asset.definition().dayAt(initial.timeMillis()));
    }

    /**
     * If a line was left out, later lines with the same recipient and memo are left out too. Otherwise the transaction
     * would not show which of them it pays.
     */
    private static Optional<Rejection> earlierObstacle(
            OperationList list, AssetOperation requested, List<Obstacle> obstacles) {
        return obstacles.stream()
                .filter(obstacle -> OperationList.isAlike(list.requested().get(obstacle.index()), requested))
                .findFirst()
                .map(obstacle -> new Rejection(obstacle.reason(), obstacle.detail()));
    }

    private Optional<Rejection> plan(OperationList list, int index, List<AssetOperation> planned) {
        AssetOperation requested = list.requested().get(index);
        if (requested instanceof HoldOperation hold) {
            return planHold(hold, list, planned);
        }
        List<AssetOperation> parts = switch (requested) {
            case Issue _, Revoke _ -> List.of(requested);
            case Refund _ -> returnedLots(list, index);
            case Movement movement ->
                fromLots(
                        movement,
                        list.ceilings().getOrDefault(index, movement.amount()),
                        unexpired(movement, list.definition(requested.asset())),
                        room(list, index, planned));
            case Certify it ->
                List.of(new Certify(it.asset(), it.day(), totals(it).orElse(Placeholders.NO_TOTALS), it.memo()));
            default -> List.of(requested);
        };
        return add(parts, planned)
                .map(why -> why.reason() == RejectionReason.INSUFFICIENT_LOT && requested instanceof Movement movement
                        ? shortage(movement, list.definition(requested.asset()))
                        : why);
    }

    /** Adds operations to a plan, unless the rules refuse them. */
    private Optional<Rejection> add(List<AssetOperation> parts, List<AssetOperation> planned) {
        Optional<Rejection> broken =
                state.atomically(() -> applyAll(parts).or(() -> checkSender()).or(() -> checkRoom(planned, parts)));
        if (broken.isEmpty()) {
            planned.addAll(parts);
        }
        return broken;
    }

    private Optional<Rejection> planHold(HoldOperation requested, OperationList list, List<AssetOperation> planned) {
        if (!(requested instanceof HoldOperation.Place(HoldTerms asked))) {
            return add(List.of(requested), planned).map(OperationPlanner::asShortage);
        }
        HoldTerms terms = RequestedHolds.datedAt(asked, initial.timeMillis());
        if (!RequestedHolds.lacksLot(terms)) {
            return add(List.of(new HoldOperation.Place(terms)), planned).map(OperationPlanner::asShortage);
        }
        Map<Day, Long> amounts = new TreeMap<>();
        lots.stream()
                .filter(lot -> lot.holder().equals(terms.payer()) && lot.asset().equals(requested.asset()))
                .forEach(lot -> amounts.put(lot.lastDay(), state.lot(lot).amount()));
        HoldPlanner choice = new HoldPlanner(terms, list.definition(requested.asset()), initial.timeMillis(), amounts);
        return add(List.of(new HoldOperation.Place(choice.plan())), planned)
                .map(why -> why.reason() == RejectionReason.INSUFFICIENT_LOT ? choice.shortage() : why);
    }

    /** Clients get one code for a lack of coins and of points. */
    private static Rejection asShortage(Rejection why) {
        return why.reason() == RejectionReason.INSUFFICIENT_LOT
                ? new Rejection(RejectionReason.INSUFFICIENT_FUNDS, why.detail())
                : why;
    }

    /** The lots of a refund were chosen from its sale, so only those that have expired change. */
    private List<AssetOperation> returnedLots(OperationList list, int index) {
        List<Refund> chosen = list.partsIn(list.plan()).get(index).stream()
                .map(Refund.class::cast)
                .toList();
        if (chosen.isEmpty()) {
            throw new IllegalArgumentException("the plan lacks the lots of a refund");
        }
        return List.copyOf(Redemption.living(
                chosen, list.definition(chosen.getFirst().asset()).dayAt(initial.timeMillis())));
    }

    /** The number of lots that an operation may use, so that each later one still has room for one. */
    private int room(OperationList list, int index, List<AssetOperation> planned) {
        List<AssetOperation> later =
                list.requested().subList(index + 1, list.requested().size());
        return Math.min(
                AssetBody.MAX_OPERATIONS - planned.size() - later.size(),
                (initial.maxBytes() - bytes(planned, later))
                        / list.requested().get(index).size());
    }

    /**
     * Divides an amount among lots. If they do not cover it, the last part is {@link #UNPAYABLE}. The rules then check
     * the operation all the same, and report another cause, such as a freeze, before the shortage.
     */
    private List<AssetOperation> fromLots(Movement requested, long amount, Set<LotKey> held, int room) {
        List<AssetOperation> parts = inOrder(requested, amount, held);
        return parts.size() <= room
                ? parts
                : earliestAndLargest(amount, held, room)
                        .map(chosen -> inOrder(requested, amount, chosen))
                        .orElse(parts);
    }

    /**
     * Chooses lots when the earliest ones are too many for one transaction, which anybody can cause by sending tiny lots.
     * It keeps as many of the earliest as it can, and pays the rest from the largest.
     */
    private Optional<Set<LotKey>> earliestAndLargest(long amount, Set<LotKey> held, int room) {
        Map<LotKey, Long> amounts = new HashMap<>();
        held.forEach(lot -> amounts.put(lot, state.lot(lot).amount()));
        List<LotKey> earliest =
                held.stream().filter(lot -> amounts.getOrDefault(lot, 0L) > 0).toList();
        List<LotKey> largest = earliest.stream()
                .sorted(Comparator.comparingLong(lot -> -amounts.getOrDefault(lot, 0L)))
                .toList();
        for (int early = Math.min(room, earliest.size()) - 1; early >= 0; early--) {
            Set<LotKey> chosen = new TreeSet<>(earliest.subList(0, early));
            for (int next = 0; next < largest.size() && chosen.size() < room; next++) {
                chosen.add(largest.get(next));
            }
            if (total(chosen) >= amount) {
                return Optional.of(chosen);
            }
        }
        return Optional.empty();
    }

    /** The parts must ascend by their last days, because a transaction is recognised by that order. */
    private List<AssetOperation> inOrder(Movement requested, long amount, Set<LotKey> held) {
        List<AssetOperation> parts = new ArrayList<>();
        long left = amount;
        for (LotKey lot : held) {
            long taken = Math.min(left, state.lot(lot).amount());
            if (taken > 0) {
                parts.add(part(requested, lot.lastDay(), taken));
                left -= taken;
            }
            if (left == 0) {
                break;
            }
        }
        if (OperationList.takesAll(requested) ? parts.isEmpty() : left > 0) {
            parts.add(part(requested, Placeholders.NO_LOT, UNPAYABLE));
        }
        return parts;
    }

    private long total(Set<LotKey> held) {
        return held.stream().mapToLong(lot -> state.lot(lot).amount()).sum();
    }

    private Set<LotKey> unexpired(Movement requested, AssetDefinition definition) {
        return unexpired(OperationView.holderOf(requested).orElse(initial.sender()), requested.asset(), definition);
    }

    private Set<LotKey> unexpired(PublicKey holder, AssetId asset, AssetDefinition definition) {
        Day today = definition.dayAt(initial.timeMillis());
        return lots.subSet(new LotKey(holder, asset, today), true, new LotKey(holder, asset, Day.NEVER), true);
    }

    private static Movement part(Movement requested, Day lastDay, long amount) {
        return switch (requested) {
            case Issue _, AssetOperation.Reversal _ -> requested;
            case Send it -> new Send(it.asset(), it.recipient(), lastDay, amount, it.memo());
            case Redeem it -> new Redeem(it.asset(), it.shop(), lastDay, amount, it.memo());
            case Reclaim it -> new Reclaim(it.asset(), it.holder(), it.recipient(), lastDay, amount, it.memo());
        };
    }

    private Set<LotKey> lotsOf(Movement requested, AssetDefinition definition) {
        return requested instanceof Revoke it
                ? Set.of(new LotKey(it.holder(), it.asset(), it.lastDay()))
                : unexpired(requested, definition);
    }

    private Rejection shortage(Movement requested, AssetDefinition definition) {
        Set<LotKey> held = lotsOf(requested, definition);
        long available = total(held);
        String detail = OperationList.takesAll(requested)
                ? "the holder has no " + definition.symbol() + " to reclaim"
                : "it needs " + definition.format(requested.amount()) + ", but the "
                        + ownerOf(requested) + " has " + definition.format(available)
                        + " available";
        boolean isReserved = held.stream().anyMatch(lot -> open.debit(lot) > 0);
        return new Rejection(
                RejectionReason.INSUFFICIENT_FUNDS,
                detail + (isReserved ? "; more is reserved for open transfers" : ""));
    }

    private static String ownerOf(Movement requested) {
        return switch (requested) {
            case Revoke it ->
                "holder's lot "
                        + (it.lastDay().isNever() ? "without an expiry date" : "with the expiry date " + it.lastDay());
            case Reclaim _ -> "holder";
            default -> "account";
        };
    }

    private Optional<Rejection> applyAll(List<AssetOperation> operations) {
        for (AssetOperation operation : operations) {
            Optional<Rejection> broken = operation instanceof Certify certify
                    ? check(certify)
                    : OperationRules.apply(operation, initial.sender(), context, state);
            if (broken.isPresent()) {
                return broken;
            }
            LotChange.of(operation, initial.sender()).forEach(change -> lots.add(change.lot()));
        }
        return Optional.empty();
    }

    /** The rules compute a day's totals from entries that the planning state lacks, so the node's totals are compared. */
    private Optional<Rejection> check(Certify certify) {
        return totals(certify)
                .map(real -> real.equals(certify.totals())
                        ? Optional.<Rejection>empty()
                        : Optional.of(new Rejection(RejectionReason.WRONG_TOTALS, "the totals have changed")))
                .orElseGet(() -> OperationRules.apply(certify, initial.sender(), context, state));
    }

    private Optional<AssetTotals> totals(Certify certify) {
        return Optional.ofNullable(initial.totals().get(new PlanningState.AssetDay(certify.asset(), certify.day())));
    }

    private Optional<Rejection> checkSender() {
        return initial.known()
                ? Optional.empty()
                : Optional.of(new Rejection(
                        RejectionReason.UNKNOWN_SENDER,
                        "the account has never received coins or assets, so it may not send"));
    }

    /** Only a network with small blocks needs the sizes of the operations. */
    private int bytes(List<AssetOperation> planned, List<AssetOperation> more) {
        return Transaction.SMALLEST_BYTES
                + (initial.maxBytes() < Transaction.LARGEST_BYTES
                        ? Stream.concat(planned.stream(), more.stream())
                                .mapToInt(AssetOperation::size)
                                .sum()
                        : 0);
    }

    private Optional<Rejection> checkRoom(List<AssetOperation> planned, List<AssetOperation> more) {
        return planned.size() + more.size() <= AssetBody.MAX_OPERATIONS && bytes(planned, more) <= initial.maxBytes()
                ? Optional.empty()
                : Optional.of(new Rejection(
                        RejectionReason.SIZE_LIMIT,
                        "a transaction has at most " + AssetBody.MAX_OPERATIONS + " operations and "
                                + initial.maxBytes() + " bytes, and each lot takes one operation: split the request"));
    }

    /** Anybody can leave expired lots in an account. Clearing those would put a stranger's asset into the receipt. */
    private void addClearing(List<AssetOperation> planned) {
        Set<AssetId> named = planned.stream().map(AssetOperation::asset).collect(Collectors.toSet());
        for (LotKey lot : expired.stream()
                .filter(each -> named.contains(each.asset()) && !isUnexpired(each.asset(), each.lastDay()))
                .limit(MAX_CLEARED)
                .toList()) {
            Clear clear = new Clear(lot.asset(), lot.holder(), lot.lastDay(), "");
            if (checkRoom(planned, List.of(clear)).isPresent()) {
                return;
            }
            planned.add(clear);
            expired.remove(lot);
        }
    }
}
