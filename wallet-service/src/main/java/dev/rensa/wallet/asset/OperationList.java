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
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.ShopMark;
import dev.rensa.protocol.verdict.Rejection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The operations of one transfer: those that were requested, and those that carry them out.
 *
 * @param definitions of the assets that {@code requested} names
 * @param requested as the client named them, with {@link Placeholders} for lots and totals
 * @param plan the operations to sign, with their lots
 * @param validUntilMillis the latest ledger time at which it may be mined; 0 for always
 * @param firstLine the number of its first line in a payout; null for a request that succeeds only as a whole
 * @param validities the default validity of the assets that it defines
 * @param ceilings the most that each reclaim of everything may take, by its position. A policy has counted these
 */
public record OperationList(
        Map<AssetId, AssetDefinition> definitions,
        List<AssetOperation> requested,
        List<AssetOperation> plan,
        long validUntilMillis,
        @Nullable Integer firstLine,
        Map<AssetId, Validity> validities,
        Map<Integer, Long> ceilings) {

    public OperationList {
        definitions = Map.copyOf(definitions);
        requested = List.copyOf(requested);
        plan = List.copyOf(plan);
        validities = Map.copyOf(validities);
        ceilings = Map.copyOf(ceilings);
    }

    /** A request that is not planned yet. */
    public static OperationList of(
            Map<AssetId, AssetDefinition> definitions, List<AssetOperation> requested, long validUntilMillis) {
        return new OperationList(definitions, requested, requested, validUntilMillis, null, Map.of(), Map.of());
    }

    public OperationList withPlan(List<AssetOperation> chosen) {
        return new OperationList(definitions, requested, chosen, validUntilMillis, firstLine, validities, ceilings);
    }

    public OperationList withValidities(Map<AssetId, Validity> defaults) {
        return new OperationList(definitions, requested, plan, validUntilMillis, firstLine, defaults, ceilings);
    }

    public OperationList asLinesFrom(int line) {
        return new OperationList(definitions, requested, plan, validUntilMillis, line, validities, ceilings);
    }

    public OperationList withCeilings(Map<Integer, Long> amounts) {
        return new OperationList(definitions, requested, plan, validUntilMillis, firstLine, validities, amounts);
    }

    public OperationList withDeadline(long millis) {
        return new OperationList(definitions, requested, plan, millis, firstLine, validities, ceilings);
    }

    /** The requested operations, with each ceiling as the amount of its reclaim. */
    public List<AssetOperation> atMost() {
        List<AssetOperation> limited = new ArrayList<>(requested);
        ceilings.forEach((index, units) -> {
            Reclaim it = (Reclaim) requested.get(index);
            limited.set(index, new Reclaim(it.asset(), it.holder(), it.recipient(), it.lastDay(), units, it.memo()));
        });
        return limited;
    }

    /** The network's minimum fee, or one coin for each definition. */
    public static Amount leastFee(List<AssetOperation> requested, Amount minimum) {
        long definitions = requested.stream()
                .filter(AssetOperation.Define.class::isInstance)
                .count();
        return Amount.ofMon(Math.max(minimum.mon(), definitions * OperationRules.DEFINITION_FEE.mon()));
    }

    /** Whether some of its operations may be carried out without the others. */
    public boolean isSeparable() {
        return firstLine != null;
    }

    public AssetDefinition definition(AssetId asset) {
        return Objects.requireNonNull(definitions.get(asset), "a list has the definitions of its assets");
    }

    /** An obstacle with the operation or the line that it concerns. */
    public Rejection describe(Obstacle obstacle) {
        return firstLine == null
                ? new Rejection(obstacle.reason(), obstacle.detail())
                        .inOperation(
                                obstacle.index(),
                                requested.get(obstacle.index()).kind().code())
                : new Rejection(
                        obstacle.reason(),
                        "line " + (firstLine + obstacle.index()) + ": " + obstacle.detail(),
                        firstLine + obstacle.index(),
                        obstacle.detail());
    }

    /** The other account that an operation concerns: whose lot or standing it changes, or else who receives. */
    public static PublicKey counterparty(AssetOperation operation, PublicKey sender) {
        if (operation instanceof HoldOperation hold) {
            return hold.terms().payer().equals(sender)
                    ? hold.terms().payee()
                    : hold.terms().payer();
        }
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

    /** Whether the operations of a transaction carry out this list, with whatever lots. */
    public boolean isPaidBy(List<AssetOperation> signed) {
        List<List<AssetOperation>> parts = partsIn(signed);
        long needed = signed.stream().filter(each -> !(each instanceof Clear)).count();
        long paid = parts.stream().filter(part -> !part.isEmpty()).count();
        return parts.stream().mapToLong(List::size).sum() == needed
                && (isSeparable() ? paid > 0 : paid == requested.size());
    }

    /** The number of its lines of a payout that the operations of a transaction do not pay. */
    public int linesMissingIn(List<AssetOperation> signed) {
        return isSeparable()
                ? (int) partsIn(signed).stream().filter(List::isEmpty).count()
                : 0;
    }

    /** For each requested operation, those of a transaction that carry it out: one per lot, or none. */
    public List<List<AssetOperation>> partsIn(List<AssetOperation> signed) {
        List<List<AssetOperation>> parts = new ArrayList<>(requested.size());
        int next = 0;
        for (AssetOperation operation : requested) {
            int count = leading(operation, signed.subList(next, signed.size()));
            parts.add(signed.subList(next, next + count));
            next += count;
        }
        return parts;
    }

    /** How many operations at the start of a list carry out a requested one. Their last days ascend. */
    private static int leading(AssetOperation operation, List<AssetOperation> signed) {
        if (operation instanceof HoldOperation hold) {
            return !signed.isEmpty() && RequestedHolds.isPaidBy(hold, signed.getFirst()) ? 1 : 0;
        }
        if (!(operation instanceof Movement movement)) {
            return !signed.isEmpty() && isAlike(operation, signed.getFirst()) ? 1 : 0;
        }
        int count = 0;
        long left = movement.amount();
        int lastDay = -1;
        while (left > 0
                && count < signed.size()
                && signed.get(count) instanceof Movement part
                && isAlike(operation, part)
                && part.lastDay().number() > lastDay) {
            left -= part.amount();
            lastDay = part.lastDay().number();
            count++;
        }
        return left == 0 || takesAll(movement) ? count : 0;
    }

    public static boolean takesAll(Movement operation) {
        return operation instanceof Reclaim && operation.amount() == Placeholders.EVERYTHING;
    }

    /** Release 0.4 marks no shop, and a repeated sale must still recognise its transaction. */
    private static boolean hasSameMemo(AssetOperation one, AssetOperation other) {
        return one.memo().equals(other.memo())
                || ShopMark.plainMemo(one).equals(other.memo())
                || one.memo().equals(ShopMark.plainMemo(other));
    }

    /** Whether two operations differ at most in their lots, amounts, totals, and in the id of a renewed sale. */
    static boolean isAlike(AssetOperation one, AssetOperation other) {
        return one.kind() == other.kind()
                && OperationView.recipientOf(one).equals(OperationView.recipientOf(other))
                && OperationView.holderOf(one).equals(OperationView.holderOf(other))
                && hasSameMemo(
                        NamedSale.in(other)
                                .map(sale -> NamedSale.replace(one, sale))
                                .orElse(one),
                        other)
                && one.asset().equals(other.asset())
                && (!(one instanceof Certify first && other instanceof Certify second)
                        || first.day().equals(second.day()));
    }
}
