package dev.rensa.wallet.asset;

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
import dev.rensa.protocol.state.LotKey;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Certify;
import dev.rensa.protocol.transaction.AssetOperation.Clear;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetOperation.Movement;
import dev.rensa.protocol.transaction.AssetOperation.Reclaim;
import dev.rensa.protocol.transaction.AssetOperation.Redeem;
import dev.rensa.protocol.transaction.AssetOperation.Send;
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
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the lots of orders, those that expire first, and checks the result with the protocol's rules. Each order
 * sees the effects of those that were planned before it. Not thread-safe.
 */
public final class OperationPlanner {

    /** Expired lots that one transaction clears. The following transactions clear the rest. */
    private static final int MAX_CLEARED = 10;

    /** The amount of a part that the rules must refuse. Such a part is never signed. */
    private static final long UNPAYABLE = Long.MAX_VALUE;

    private final AssetSnapshot snapshot;
    private final OpenOperations open;
    private final StateOverlay state;
    private final BlockContext context;

    /** The lots that may have an amount, in the order of their last days. */
    private final NavigableSet<LotKey> lots;

    private final List<LotKey> expired;

    /**
     * The result for one order.
     *
     * @param operations to sign; none if nothing can be carried out
     */
    public record Plan(List<AssetOperation> operations, List<Obstacle> obstacles) {}

    /**
     * Starts from a snapshot.
     *
     * @param open the sender's transfers that the snapshot does not contain yet
     */
    public OperationPlanner(AssetSnapshot snapshot, OpenOperations open) {
        this.snapshot = snapshot;
        this.open = open;
        this.state = new StateOverlay(snapshot.after(open));
        this.context = new BlockContext(RulesVersion.ASSETS, snapshot.timeMillis(), snapshot.coinSymbol());
        this.lots = new TreeSet<>(snapshot.lots().keySet());
        this.expired = new ArrayList<>(snapshot.expired());
    }

    /** Plans an order. Only the lines of a payout can be left out. */
    public Plan plan(AssetOrder order) {
        List<AssetOperation> planned = new ArrayList<>();
        List<Obstacle> obstacles = new ArrayList<>();
        for (int index = 0; index < order.wanted().size(); index++) {
            int position = index;
            Optional<Rejection> broken = earlierObstacle(order, order.wanted().get(index), obstacles)
                    .or(() -> plan(order, position, planned));
            if (broken.isPresent()) {
                obstacles.add(
                        new Obstacle(index, broken.get().reason(), broken.get().detail()));
                if (!order.isSeparable()) {
                    return new Plan(List.of(), obstacles);
                }
            }
        }
        // The receipt of a certificate is a statement, and should show nothing else.
        if (!planned.isEmpty() && planned.stream().noneMatch(Certify.class::isInstance)) {
            addClearing(planned);
        }
        return new Plan(planned, obstacles);
    }

    /** What each reclaim of everything finds when its turn comes, by its position. Obstacles are passed over. */
    public Map<Integer, Long> ceilings(AssetOrder order) {
        Map<Integer, Long> ceilings = new HashMap<>();
        List<AssetOperation> planned = new ArrayList<>();
        for (int index = 0; index < order.wanted().size(); index++) {
            if (order.wanted().get(index) instanceof Movement wish && AssetOrder.takesAll(wish)) {
                ceilings.put(index, total(unexpired(wish, order.definition(wish.asset()))));
            }
            var _ = plan(order, index, planned);
        }
        return ceilings;
    }

    /** Whether the rules accept operations that were planned earlier. */
    public boolean accepts(List<AssetOperation> operations) {
        return applyAll(operations.stream()
                        .filter(each -> !(each instanceof Clear))
                        .toList())
                .isEmpty();
    }

    /** A line that resembles one that was left out is left out too. A transaction would not show which one it pays. */
    private static Optional<Rejection> earlierObstacle(
            AssetOrder order, AssetOperation wish, List<Obstacle> obstacles) {
        return obstacles.stream()
                .filter(obstacle -> AssetOrder.isAlike(order.wanted().get(obstacle.index()), wish))
                .findFirst()
                .map(obstacle -> new Rejection(obstacle.reason(), obstacle.detail()));
    }

    private Optional<Rejection> plan(AssetOrder order, int index, List<AssetOperation> planned) {
        AssetOperation wish = order.wanted().get(index);
        List<AssetOperation> parts = switch (wish) {
            case Issue _ -> List.of(wish);
            case Movement movement ->
                fromLots(
                        movement,
                        order.ceilings().getOrDefault(index, movement.amount()),
                        unexpired(movement, order.definition(wish.asset())),
                        room(order, index, planned));
            case Certify it ->
                List.of(new Certify(it.asset(), it.day(), totals(it).orElse(Placeholders.NO_TOTALS), it.memo()));
            default -> List.of(wish);
        };
        Optional<Rejection> broken =
                state.atomically(() -> applyAll(parts).or(() -> checkSender()).or(() -> checkRoom(planned, parts)));
        if (broken.isEmpty()) {
            planned.addAll(parts);
        } else if (broken.get().reason() == RejectionReason.INSUFFICIENT_LOT && wish instanceof Movement movement) {
            return Optional.of(shortage(movement, order.definition(wish.asset())));
        }
        return broken;
    }

    /** The lots that a wish may use, so that each later wish keeps room for one operation. */
    private int room(AssetOrder order, int index, List<AssetOperation> planned) {
        List<AssetOperation> later =
                order.wanted().subList(index + 1, order.wanted().size());
        return Math.min(
                AssetBody.MAX_OPERATIONS - planned.size() - later.size(),
                (snapshot.maxBytes() - bytes(planned, later))
                        / order.wanted().get(index).size());
    }

    /**
     * Divides an amount among lots. If they do not cover it, the last part is {@link #UNPAYABLE}. The rules then check
     * the operation all the same, and report another cause, such as a freeze, before the shortage.
     */
    private List<AssetOperation> fromLots(Movement wish, long amount, Set<LotKey> held, int room) {
        List<AssetOperation> parts = inOrder(wish, amount, held);
        return parts.size() <= room
                ? parts
                : earliestAndLargest(amount, held, room)
                        .map(chosen -> inOrder(wish, amount, chosen))
                        .orElse(parts);
    }

    /** As many of the earliest lots as the room permits if the largest ones pay the rest. Anybody can send tiny lots. */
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
    private List<AssetOperation> inOrder(Movement wish, long amount, Set<LotKey> held) {
        List<AssetOperation> parts = new ArrayList<>();
        long left = amount;
        for (LotKey lot : held) {
            long taken = Math.min(left, state.lot(lot).amount());
            if (taken > 0) {
                parts.add(part(wish, lot.lastDay(), taken));
                left -= taken;
            }
            if (left == 0) {
                break;
            }
        }
        if (AssetOrder.takesAll(wish) ? parts.isEmpty() : left > 0) {
            parts.add(part(wish, Placeholders.NO_LOT, UNPAYABLE));
        }
        return parts;
    }

    private long total(Set<LotKey> held) {
        return held.stream().mapToLong(lot -> state.lot(lot).amount()).sum();
    }

    private Set<LotKey> unexpired(Movement wish, AssetDefinition definition) {
        PublicKey holder = OperationView.holderOf(wish).orElse(snapshot.sender());
        Day today = definition.dayAt(snapshot.timeMillis());
        return lots.subSet(
                new LotKey(holder, wish.asset(), today), true, new LotKey(holder, wish.asset(), Day.NEVER), true);
    }

    private static Movement part(Movement wish, Day lastDay, long amount) {
        return switch (wish) {
            case Issue it -> it;
            case Send it -> new Send(it.asset(), it.recipient(), lastDay, amount, it.memo());
            case Redeem it -> new Redeem(it.asset(), it.shop(), lastDay, amount, it.memo());
            case Reclaim it -> new Reclaim(it.asset(), it.holder(), it.recipient(), lastDay, amount, it.memo());
        };
    }

    private Rejection shortage(Movement wish, AssetDefinition definition) {
        Set<LotKey> held = unexpired(wish, definition);
        long available = total(held);
        String detail = AssetOrder.takesAll(wish)
                ? "the holder has no " + definition.symbol() + " to reclaim"
                : "it needs " + definition.format(wish.amount()) + ", but the "
                        + (wish instanceof Reclaim ? "holder" : "account") + " has " + definition.format(available)
                        + " available";
        boolean isReserved = held.stream().anyMatch(lot -> open.debit(lot) > 0);
        return new Rejection(
                RejectionReason.INSUFFICIENT_FUNDS,
                detail + (isReserved ? "; more is reserved for open transfers" : ""));
    }

    private Optional<Rejection> applyAll(List<AssetOperation> operations) {
        for (AssetOperation operation : operations) {
            Optional<Rejection> broken = operation instanceof Certify certify
                    ? check(certify)
                    : OperationRules.apply(operation, snapshot.sender(), context, state);
            if (broken.isPresent()) {
                return broken;
            }
            LotChange.of(operation, snapshot.sender()).forEach(change -> lots.add(change.lot()));
        }
        return Optional.empty();
    }

    /** The snapshot has the totals of a day instead of the calendar that the rules would read. */
    private Optional<Rejection> check(Certify certify) {
        return totals(certify)
                .map(real -> real.equals(certify.totals())
                        ? Optional.<Rejection>empty()
                        : Optional.of(new Rejection(RejectionReason.WRONG_TOTALS, "the totals have changed")))
                .orElseGet(() -> OperationRules.apply(certify, snapshot.sender(), context, state));
    }

    private Optional<AssetTotals> totals(Certify certify) {
        return Optional.ofNullable(snapshot.totals().get(new AssetSnapshot.AssetDay(certify.asset(), certify.day())));
    }

    private Optional<Rejection> checkSender() {
        return snapshot.known()
                ? Optional.empty()
                : Optional.of(new Rejection(
                        RejectionReason.UNKNOWN_SENDER,
                        "the account has never received coins or assets, so it may not send"));
    }

    /** Only a network with small blocks needs the sizes of the operations. */
    private int bytes(List<AssetOperation> planned, List<AssetOperation> more) {
        return Transaction.SMALLEST_BYTES
                + (snapshot.maxBytes() < Transaction.LARGEST_BYTES
                        ? Stream.concat(planned.stream(), more.stream())
                                .mapToInt(AssetOperation::size)
                                .sum()
                        : 0);
    }

    private Optional<Rejection> checkRoom(List<AssetOperation> planned, List<AssetOperation> more) {
        return planned.size() + more.size() <= AssetBody.MAX_OPERATIONS && bytes(planned, more) <= snapshot.maxBytes()
                ? Optional.empty()
                : Optional.of(new Rejection(
                        RejectionReason.SIZE_LIMIT,
                        "a transaction has at most " + AssetBody.MAX_OPERATIONS + " operations and "
                                + snapshot.maxBytes() + " bytes, and each lot takes one operation: split the request"));
    }

    /** Anybody can leave expired lots in an account. Clearing those would put a stranger's asset into the receipt. */
    private void addClearing(List<AssetOperation> planned) {
        Set<AssetId> named = planned.stream().map(AssetOperation::asset).collect(Collectors.toSet());
        for (LotKey lot : expired.stream()
                .filter(each -> named.contains(each.asset()))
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
