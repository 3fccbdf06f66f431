package dev.rensa.wallet.asset;

import dev.rensa.protocol.api.asset.OperationView;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.execution.OperationRules;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Certify;
import dev.rensa.protocol.transaction.AssetOperation.Clear;
import dev.rensa.protocol.transaction.AssetOperation.Movement;
import dev.rensa.protocol.transaction.AssetOperation.Reclaim;
import dev.rensa.protocol.verdict.Rejection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The operations of a transfer.
 *
 * @param definitions of the assets that {@code wanted} names
 * @param wanted what was requested. A transfer, a redemption or a reclaim names no lot yet, and a certificate no totals
 * @param plan the operations to sign, with their lots
 * @param validUntilMillis the latest ledger time at which it may be mined; 0 for always
 * @param firstLine the number of its first line in a payout; null for a request that succeeds only as a whole
 * @param validities the default validity of the assets that it defines
 * @param ceilings the most that each reclaim of everything may take, by its position. A policy has counted these
 */
public record AssetOrder(
        Map<AssetId, AssetDefinition> definitions,
        List<AssetOperation> wanted,
        List<AssetOperation> plan,
        long validUntilMillis,
        @Nullable Integer firstLine,
        Map<AssetId, Validity> validities,
        Map<Integer, Long> ceilings) {

    public AssetOrder {
        definitions = Map.copyOf(definitions);
        wanted = List.copyOf(wanted);
        plan = List.copyOf(plan);
        validities = Map.copyOf(validities);
        ceilings = Map.copyOf(ceilings);
    }

    /** A request that is not planned yet. */
    public static AssetOrder of(
            Map<AssetId, AssetDefinition> definitions, List<AssetOperation> wanted, long validUntilMillis) {
        return new AssetOrder(definitions, wanted, wanted, validUntilMillis, null, Map.of(), Map.of());
    }

    public AssetOrder withPlan(List<AssetOperation> operations) {
        return new AssetOrder(definitions, wanted, operations, validUntilMillis, firstLine, validities, ceilings);
    }

    public AssetOrder withValidities(Map<AssetId, Validity> defaults) {
        return new AssetOrder(definitions, wanted, plan, validUntilMillis, firstLine, defaults, ceilings);
    }

    public AssetOrder asLinesFrom(int line) {
        return new AssetOrder(definitions, wanted, plan, validUntilMillis, line, validities, ceilings);
    }

    public AssetOrder withCeilings(Map<Integer, Long> amounts) {
        return new AssetOrder(definitions, wanted, plan, validUntilMillis, firstLine, validities, amounts);
    }

    public AssetOrder withDeadline(long millis) {
        return new AssetOrder(definitions, wanted, plan, millis, firstLine, validities, ceilings);
    }

    /** What is wanted, with each ceiling as the amount of its reclaim. */
    public List<AssetOperation> atMost() {
        List<AssetOperation> limited = new ArrayList<>(wanted);
        ceilings.forEach((index, units) -> {
            Reclaim it = (Reclaim) wanted.get(index);
            limited.set(index, new Reclaim(it.asset(), it.holder(), it.recipient(), it.lastDay(), units, it.memo()));
        });
        return limited;
    }

    /** The network's minimum fee, or one coin for each definition. */
    public static Amount leastFee(List<AssetOperation> wanted, Amount minimum) {
        long definitions =
                wanted.stream().filter(AssetOperation.Define.class::isInstance).count();
        return Amount.ofMon(Math.max(minimum.mon(), definitions * OperationRules.DEFINITION_FEE.mon()));
    }

    /** Whether some of its operations may be carried out without the others. */
    public boolean isSeparable() {
        return firstLine != null;
    }

    public AssetDefinition definition(AssetId asset) {
        return Objects.requireNonNull(definitions.get(asset), "an order has the definitions of its assets");
    }

    /** An obstacle with the operation or the line that it concerns. */
    public Rejection describe(Obstacle obstacle) {
        return firstLine == null
                ? new Rejection(obstacle.reason(), obstacle.detail())
                        .inOperation(
                                obstacle.index(),
                                wanted.get(obstacle.index()).kind().code())
                : new Rejection(obstacle.reason(), "line " + (firstLine + obstacle.index()) + ": " + obstacle.detail());
    }

    /** The other account that an operation concerns: whose lot or standing it changes, or else who receives. */
    public static PublicKey counterparty(AssetOperation operation, PublicKey sender) {
        return OperationView.holderOf(operation)
                .or(() -> OperationView.recipientOf(operation))
                .orElse(sender);
    }

    /** All accounts that an operation concerns. A reclaim has two: the holder and the recipient. */
    public static List<PublicKey> counterparties(AssetOperation operation, PublicKey sender) {
        return Stream.concat(Stream.of(counterparty(operation, sender)), OperationView.recipientOf(operation).stream())
                .distinct()
                .toList();
    }

    /** Whether the operations of a transaction carry out this order, with whatever lots. */
    public boolean isPaidBy(List<AssetOperation> operations) {
        List<List<AssetOperation>> parts = partsIn(operations);
        long needed =
                operations.stream().filter(each -> !(each instanceof Clear)).count();
        long paid = parts.stream().filter(part -> !part.isEmpty()).count();
        return parts.stream().mapToLong(List::size).sum() == needed
                && (isSeparable() ? paid > 0 : paid == wanted.size());
    }

    /** The number of its lines of a payout that the operations of a transaction do not pay. */
    public int linesMissingIn(List<AssetOperation> operations) {
        return isSeparable()
                ? (int) partsIn(operations).stream().filter(List::isEmpty).count()
                : 0;
    }

    /** For each wanted operation, those of a transaction that carry it out: one per lot, or none. */
    public List<List<AssetOperation>> partsIn(List<AssetOperation> operations) {
        List<List<AssetOperation>> parts = new ArrayList<>(wanted.size());
        int next = 0;
        for (AssetOperation wish : wanted) {
            int count = leading(wish, operations.subList(next, operations.size()));
            parts.add(operations.subList(next, next + count));
            next += count;
        }
        return parts;
    }

    /** How many operations at the start of a list carry out a wish. Their lots come in the order of their last days. */
    private static int leading(AssetOperation wish, List<AssetOperation> operations) {
        if (!(wish instanceof Movement movement)) {
            return !operations.isEmpty() && isAlike(wish, operations.getFirst()) ? 1 : 0;
        }
        int count = 0;
        long left = movement.amount();
        int lastDay = -1;
        while (left > 0
                && count < operations.size()
                && operations.get(count) instanceof Movement part
                && isAlike(wish, part)
                && part.lastDay().number() > lastDay) {
            left -= part.amount();
            lastDay = part.lastDay().number();
            count++;
        }
        return left == 0 || takesAll(movement) ? count : 0;
    }

    public static boolean takesAll(Movement wish) {
        return wish instanceof Reclaim && wish.amount() == Placeholders.EVERYTHING;
    }

    /** Whether two operations differ at most in their lots, amounts and totals. */
    static boolean isAlike(AssetOperation one, AssetOperation other) {
        return one.kind() == other.kind()
                && OperationView.recipientOf(one).equals(OperationView.recipientOf(other))
                && OperationView.holderOf(one).equals(OperationView.holderOf(other))
                && one.memo().equals(other.memo())
                && one.asset().equals(other.asset())
                && (!(one instanceof Certify first && other instanceof Certify second)
                        || first.day().equals(second.day()));
    }
}
