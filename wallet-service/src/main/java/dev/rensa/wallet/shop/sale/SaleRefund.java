package dev.rensa.wallet.shop.sale;

import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.wallet.asset.LotSums;
import dev.rensa.wallet.transfer.Transfer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What one transaction has undone of a sale. A till or the issuer has ordered it, or the wallet itself. A refund
 * without a transaction has moved nothing.
 *
 * @param id 16 digits of the sale's id, and 16 of the hash of the request's key
 * @param request the amounts as the client gave them; null unless it is the first one of a request
 * @param refunded spent points that the shop is no longer owed
 * @param takenBack earned points that the card loses
 * @param kept earned points that could not be taken back; negative if it settles a debt
 */
public record SaleRefund(
        String id,
        Day day,
        long atMillis,
        @Nullable String request,
        long refunded,
        long takenBack,
        long kept,
        SaleStep step,
        Effect effect,
        Origin origin) {

    /** The idempotency key of a refund's transfer is this, and its id. */
    public static final String KEY = "refund ";

    /** A transaction that has failed for one of these reasons is planned again, because only time has outdated it. */
    static final Set<String> OUTDATED = Set.of(
            RejectionReason.EXPIRED.code(),
            RejectionReason.INSUFFICIENT_FUNDS.code(),
            RejectionReason.LAST_DAY_PASSED.code(),
            RejectionReason.NOT_ISSUER.code());

    private static final int HALF = 16;

    /**
     * What it means for the card beyond this sale.
     *
     * @param owed the part of {@code kept} that a later credit settles
     * @param settled what the same transaction takes for earlier debts
     * @param expired the part of {@code refunded} that the card does not get, because its last day has passed
     * @param shift what the card now has too much in each lot. It is negative for a lot that has paid for another one
     * @param lapsed the lots of {@code expired}, less the earned points that are not taken back because they expired
     */
    public record Effect(long owed, long settled, long expired, LotSums shift, LotSums lapsed) {

        public static final Effect NONE = owing(0);

        static Effect owing(long units) {
            return new Effect(units, 0, 0, LotSums.NONE, LotSums.NONE);
        }

        /** That of all final ones. */
        static Effect sum(Stream<SaleRefund> refunds) {
            return refunds.filter(each -> each.step().isFinal())
                    .map(SaleRefund::effect)
                    .reduce(NONE, Effect::plus);
        }

        Effect plus(Effect other) {
            return new Effect(
                    owed + other.owed,
                    settled + other.settled,
                    expired + other.expired,
                    shift.plus(other.shift),
                    lapsed.plus(other.lapsed));
        }
    }

    /**
     * Where it comes from.
     *
     * @param partOf the id of the request that it continues; its own id if it settles a debt
     * @param rest what that request leaves to further transactions. If this one has failed, it includes its amounts
     * @param forgottenTransaction the refund's transaction, if the refund was restored from the ledger
     * @param paidTo who got the refunded points, if the card did not
     */
    public record Origin(
            @Nullable String partOf,
            Rest rest,
            @Nullable TransactionId forgottenTransaction,
            @Nullable PublicKey paidTo) {

        static Origin of(@Nullable String partOf, Rest rest) {
            return new Origin(partOf, rest, null, null);
        }
    }

    /** Spent and earned points that are still to be undone. */
    public record Rest(long spent, long earned) {

        public static final Rest NONE = new Rest(0, 0);

        boolean isEmpty() {
            return equals(NONE);
        }

        Rest minus(long refunded, long dealtWith) {
            return new Rest(Math.max(0, spent - refunded), Math.max(0, earned - dealtWith));
        }
    }

    /** Whether a transfer carries out a refund that is stored with its sale. */
    public static boolean isOfTill(Transfer transfer) {
        String key = transfer.request().idempotencyKey();
        return key != null && key.startsWith(KEY);
    }

    /** The change of the sale's debt. */
    public long owed() {
        return effect.owed();
    }

    public long expired() {
        return effect.expired();
    }

    /** The part of {@code refunded} that the card has got. */
    public long reachedCard() {
        return origin.paidTo() == null ? refunded - expired() : 0;
    }

    /** Whether it begins a request. The others continue one, or settle a debt. */
    boolean isFirst() {
        return origin.partOf() == null;
    }

    public boolean isSettlement() {
        return id.equals(origin.partOf());
    }

    public String requestId() {
        return Objects.requireNonNullElse(origin.partOf(), id);
    }

    /** Whether it needs another transaction. Ask this of a whole request. */
    boolean isUnfinished() {
        return !step.isFailed() && !origin.rest().isEmpty();
    }

    /** Joins the transactions of each request. One that is unfinished is pending. */
    static List<SaleRefund> byRequest(List<SaleRefund> all) {
        Map<String, SaleRefund> joined = new LinkedHashMap<>();
        all.forEach(each -> joined.merge(each.requestId(), each.unlessOutdated(), SaleRefund::then));
        return joined.values().stream()
                .map(each -> each.isUnfinished() && each.step.isFinal() ? each.with(SaleStep.pending(null)) : each)
                .toList();
    }

    private SaleRefund unlessOutdated() {
        Transfer.Reason reason = step.isFailed() && step.transfer() != null ? step.reason() : null;
        return reason != null
                        && OUTDATED.contains(reason.code())
                        && !origin.rest().isEmpty()
                ? blank(id, day, atMillis, request, origin)
                : this;
    }

    private SaleRefund then(SaleRefund next) {
        if (next.step.isFailed()) {
            return with(next.step);
        }
        return new SaleRefund(
                id,
                day,
                atMillis,
                request,
                refunded + next.refunded,
                takenBack + next.takenBack,
                kept + next.kept,
                step.isFinal() ? next.step : step,
                effect.plus(next.effect),
                new Origin(origin.partOf(), next.origin.rest(), origin.forgottenTransaction(), origin.paidTo()));
    }

    /** The derivation must never change, because memos on the chain contain it. */
    static String id(Sale sale, String key) {
        return sale.terms().id().substring(0, HALF) + endOfId(key);
    }

    /** The last 16 digits of the id of each refund with an idempotency key. */
    public static String endOfId(String key) {
        byte[] hash = Sha256.taggedHash("rensa/refund", key.getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().formatHex(hash, 0, HALF / 2);
    }

    /** A client's key has no space. A repetition gets the same id, also after the database has gone back. */
    static String unusedId(Sale sale) {
        return unusedId(sale, "rest ", sale.refunds().size());
    }

    /**
     * The id for the next transaction of this request. It depends on what the request has done. After a restore, an
     * earlier transaction with the same amounts could otherwise count for this one too.
     */
    String nextId(Sale sale) {
        return unusedId(sale, id + " " + refunded + " " + takenBack + " ", 0);
    }

    private static String unusedId(Sale sale, String prefix, int firstNumber) {
        return IntStream.iterate(firstNumber, number -> number + 1)
                .mapToObj(number -> id(sale, prefix + number))
                .filter(id -> sale.refunds().stream().noneMatch(each -> each.id.equals(id)))
                .findFirst()
                .orElseThrow();
    }

    static boolean isOf(Sale sale, String id) {
        return id.regionMatches(0, sale.terms().id(), 0, HALF);
    }

    /** One that has moved nothing yet. */
    static SaleRefund blank(String id, Day day, long atMillis, @Nullable String request, Origin origin) {
        return new SaleRefund(id, day, atMillis, request, 0, 0, 0, SaleStep.DONE, Effect.NONE, origin);
    }

    /** Gives a blank one its amounts, and subtracts them from its rest. */
    SaleRefund moving(long returned, long taken, long notTaken, Effect result) {
        Rest rest = origin.rest().minus(returned, taken + notTaken);
        Origin after = new Origin(origin.partOf(), rest, origin.forgottenTransaction(), origin.paidTo());
        return new SaleRefund(id, day, atMillis, request, returned, taken, notTaken, step, result, after);
    }

    SaleRefund with(SaleStep other) {
        return new SaleRefund(id, day, atMillis, request, refunded, takenBack, kept, other, effect, origin);
    }
}
