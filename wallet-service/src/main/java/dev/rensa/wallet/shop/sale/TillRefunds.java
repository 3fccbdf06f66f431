package dev.rensa.wallet.shop.sale;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetFlag;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.service.http.ProblemException;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.policy.AssetSpending;
import dev.rensa.wallet.policy.Spending;
import dev.rensa.wallet.policy.SpendingRules;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.shop.sale.RefundStore.Holding;
import dev.rensa.wallet.shop.sale.SaleRefund.Rest;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferRefusedException;
import dev.rensa.wallet.transfer.Transition;
import dev.rensa.wallet.transfer.recovery.RecoveryNeed;
import dev.rensa.wallet.transfer.recovery.RecoveryPhase;
import jakarta.inject.Singleton;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Undoes sales. Thread-safe. */
@Singleton
public final class TillRefunds {

    /** Refunds of one sale, failed ones included. Each answer about the sale lists them. */
    private static final int MAX_REFUNDS = 100;

    /** Shorter than the time between two rounds, so that each round takes a step. */
    private static final long CLAIM_MILLIS = 900;

    private static final Logger LOG = Logger.getLogger(TillRefunds.class);

    private final RecoveryPhase phase;
    private final ForgottenSales forgotten;
    private final SaleStore store;
    private final RefundStore refunds;
    private final LedgerRefunds ledger;
    private final RefundOrders orders;
    private final SpendingRules rules;
    private final Assets assets;
    private final Nodes nodes;
    private final Clock clock;
    private final SaleLocks locks = new SaleLocks();

    public TillRefunds(
            SaleStore store,
            RefundStore refunds,
            LedgerRefunds ledger,
            RefundOrders orders,
            SpendingRules rules,
            Assets assets,
            Nodes nodes,
            Clock clock,
            ForgottenSales forgotten,
            RecoveryPhase phase) {
        this.phase = phase;
        this.forgotten = forgotten;
        this.store = store;
        this.refunds = refunds;
        this.ledger = ledger;
        this.orders = orders;
        this.rules = rules;
        this.assets = assets;
        this.nodes = nodes;
        this.clock = clock;
    }

    /**
     * What to undo. Without both amounts it is all that is left.
     *
     * @param earned null to take the earned points back in proportion
     */
    public record Part(@Nullable Long spent, @Nullable Long earned) {

        public static final Part WHOLE = new Part(null, null);

        public boolean isWhole() {
            return equals(WHOLE);
        }

        String text() {
            return spent + " " + earned;
        }

        static boolean isProportional(String text) {
            return text.endsWith(" null");
        }
    }

    /** The refund with an id in a sale, and whether an earlier request made it. */
    public record Refunded(Sale sale, String id, boolean repeated) {}

    /**
     * Accepts a refund of a sale that the seller may see.
     *
     * @param key identifies the request; null only if a repetition finds nothing left to undo
     */
    public Refunded refund(Seller seller, String saleId, Part part, @Nullable String key) {
        Sale.Terms terms = store.find(saleId).orElseThrow().terms();
        Supplier<Refunded> attempt = () -> locked(Holding.of(terms), () -> accept(seller, saleId, part, key));
        try {
            return attempt.get();
        } catch (TransferRefusedException | ProblemException e) {
            if (e instanceof TransferRefusedException it && it.problem() == WalletProblem.BUSY) {
                forgotten.awaitReturned(terms);
            }
            // Another replica may have changed the card meanwhile. The second answer has the real cause.
            return attempt.get();
        }
    }

    /** Whether it is certain that no earlier attempt has made the refund of a whole sale, or the one with a key. */
    public boolean lacks(Sale sale, boolean isWhole, @Nullable String key) {
        if (!phase.allows(RecoveryNeed.EVERYTHING) || !forgotten.isWhole(sale.terms())) {
            return false;
        }
        // Its refunds may have returned since the sale was read.
        Sale present = store.find(sale.terms().id()).orElseThrow();
        if (key != null && present.refund(SaleRefund.id(present, key)).isPresent()) {
            return false;
        }
        try {
            return !isWhole || (!present.cancelled() && lastOfAll(present).isEmpty());
        } catch (ProblemException refundedElsewhere) {
            return true;
        }
    }

    private <T> T locked(Holding holding, Supplier<T> work) {
        return locks.holding(holding.account().toHex(), work);
    }

    private static Optional<Refunded> earlier(Sale sale, Part part, @Nullable String key) {
        Optional<SaleRefund> same = Optional.ofNullable(key).flatMap(it -> sale.refund(SaleRefund.id(sale, it)));
        same.ifPresent(refund -> requireCause(part, refund));
        return same.or(() -> part.isWhole() ? lastOfAll(sale) : Optional.empty())
                .filter(_ -> forgottenRest(sale, part, key).isEmpty())
                .map(refund -> new Refunded(sale, refund.id(), true));
    }

    private static void requireCause(Part part, SaleRefund refund) {
        if (!mayHaveCaused(part, refund)) {
            throw new ProblemException(
                    WalletProblem.IDEMPOTENCY_KEY_REUSED,
                    "this Idempotency-Key was used for another refund of this sale: use a new key for a new refund");
        }
    }

    /** A refund that was found in a block does not show its request. That asked for at least as much. */
    private static boolean mayHaveCaused(Part part, SaleRefund refund) {
        if (refund.request() != null) {
            return part.text().equals(refund.request());
        }
        return part.isWhole()
                || (Objects.requireNonNullElse(part.spent(), 0L) >= refund.refunded()
                        && Objects.requireNonNullElse(part.earned(), Long.MAX_VALUE)
                                >= refund.takenBack() + refund.kept());
    }

    /**
     * What the last request of a sale lacks, if a restore has interrupted it. Blocks have only its first transactions,
     * so only its repetition tells the whole amounts.
     */
    private static Optional<Part> forgottenRest(Sale sale, Part part, @Nullable String key) {
        return sale.requests().reversed().stream()
                .filter(SaleRefund::isFirst)
                .findFirst()
                .filter(last -> key != null && last.id().equals(SaleRefund.id(sale, key)))
                .filter(last -> last.origin().forgottenTransaction() != null
                        && last.step().isFinal())
                .map(last -> after(last, sale, part))
                .filter(rest -> !amounts(sale, rest).isEmpty());
    }

    private static Part after(SaleRefund done, Sale sale, Part part) {
        return new Part(
                less(part.spent(), done.refunded(), sale.spentLeft()),
                less(part.earned(), done.takenBack() + done.kept(), sale.earnedLeft()));
    }

    private static @Nullable Long less(@Nullable Long asked, long done, long most) {
        return asked == null ? null : Math.clamp(asked - done, 0, most);
    }

    /** The last refund, if it leaves nothing of the sale. */
    private static Optional<SaleRefund> lastOfAll(Sale sale) {
        List<SaleRefund> valid =
                sale.requests().stream().filter(each -> !each.step().isFailed()).toList();
        if (sale.spentLeft() == 0
                && valid.stream().anyMatch(TillRefunds::missesCard)
                && valid.stream().allMatch(each -> each.refunded() == 0 || missesCard(each))) {
            throw new ProblemException(
                    WalletProblem.REFUNDED_ELSEWHERE,
                    "the issuer's key has refunded order " + sale.terms().order() + " to another account, so the card"
                            + " gets nothing here: ask the issuer to reclaim those points for the card");
        }
        return valid.reversed().stream()
                .filter(SaleRefund::isFirst)
                .findFirst()
                .or(() -> valid.stream().findFirst())
                .filter(last -> sale.spentLeft() <= last.origin().rest().spent()
                        && sale.earnedLeft() <= last.origin().rest().earned());
    }

    private static boolean missesCard(SaleRefund refund) {
        return refund.origin().paidTo() != null;
    }

    private Refunded accept(Seller seller, String saleId, Part part, @Nullable String key) {
        Sale known = store.find(saleId).orElseThrow();
        return earlier(known, part, key).orElseGet(() -> {
            requireSettled(known, part);
            orders.requireRecovered(known.terms().asset());
            forgotten.requireReturned(known.terms());
            RefundOrders.Turn turn = orders.turn(store.find(saleId).orElseThrow(), Holding.of(known.terms()), true);
            return earlier(turn.sale(), part, key)
                    .or(() -> earlierUnread(turn.sale(), part, key))
                    .orElseGet(() -> begin(seller, turn, part, key));
        });
    }

    /** A whole refund takes only what is left, so it needs no such search. */
    private Optional<Refunded> earlierUnread(Sale sale, Part part, @Nullable String key) {
        if (key == null || part.isWhole()) {
            return Optional.empty();
        }
        Optional<SaleRefund> same = ledger.unreadOf(sale, SaleRefund.id(sale, key));
        same.ifPresent(refund -> requireCause(part, refund));
        return same.map(refund -> new Refunded(sale, refund.id(), true));
    }

    private Refunded begin(Seller seller, RefundOrders.Turn turn, Part part, @Nullable String key) {
        Sale sale = turn.sale();
        requireSettled(sale, part);

        AssetDefinition asset = assets.definition(sale.terms().asset());
        Optional<Part> rest = forgottenRest(sale, part, key);
        Rest asked = asked(sale, rest.orElse(part), asset);
        long toTake = asset.is(AssetFlag.CONTROLLABLE) ? asked.earned() : 0;
        // The customer has paid an abandoned sale in another way, so its points must return. The wallet's other
        // requests only complete a refund that the policy has allowed.
        if (!sale.isAbandoned() && !seller.actor().equals(Transition.WALLET)) {
            requireNoApproval(turn, asset, asked.spent() + toTake);
        }
        DailyLimits limits =
                new DailyLimits(store, seller, asset, turn.today()).ofRefund(sale.terms(), asked.spent(), toTake);
        String id = key == null ? SaleRefund.unusedId(sale) : SaleRefund.id(sale, key);
        boolean repeated = true;
        if (rest.isPresent()) {
            orders.resume(turn, id, asked, seller.actor(), limits);
        } else {
            repeated = orders.begin(turn, id, part.text(), asked, seller.actor(), limits);
        }
        return new Refunded(store.find(sale.terms().id()).orElseThrow(), id, repeated);
    }

    private static Rest amounts(Sale sale, Part part) {
        long spentLeft = sale.spentLeft();
        long spent = part.isWhole() ? spentLeft : Objects.requireNonNullElse(part.spent(), 0L);
        long share = sale.isPostponed() ? 0 : share(sale, spentLeft - spent);
        return new Rest(spent, Objects.requireNonNullElse(part.earned(), share));
    }

    private static Rest asked(Sale sale, Part part, AssetDefinition asset) {
        long spentLeft = sale.spentLeft();
        Rest asked = amounts(sale, part);
        if (asked.spent() > spentLeft || asked.earned() > sale.earnedLeft() || asked.isEmpty()) {
            throw new ProblemException(
                    WalletProblem.REFUND_ABOVE_SALE,
                    "the refund is too large: order " + sale.terms().order() + " has " + asset.format(spentLeft)
                            + " left to return, and " + asset.format(sale.earnedLeft()) + " to take back");
        }
        return asked;
    }

    /** Whether the last refund has not taken its share of the points, because they were postponed then. */
    static boolean lacksShare(Sale sale) {
        return share(sale, sale.spentLeft()) > 0
                && sale.requests().reversed().stream()
                        .filter(each -> each.refunded() > 0 && !each.step().isFailed())
                        .findFirst()
                        .map(SaleRefund::request)
                        .filter(Part::isProportional)
                        .isPresent();
    }

    /** What the card has earned above the share of the spending that stays. That share is rounded up. */
    private static long share(Sale sale, long spentStaying) {
        if (spentStaying <= 0) {
            return sale.earnedLeft();
        }
        long staying = BigDecimal.valueOf(sale.terms().earned())
                .multiply(BigDecimal.valueOf(spentStaying))
                .divide(BigDecimal.valueOf(sale.terms().spent()), RoundingMode.CEILING)
                .longValueExact();
        return Math.max(0, sale.earnedLeft() - staying);
    }

    /** The issuer's policy sees all that tills undo of a sale as one payment. */
    private void requireNoApproval(RefundOrders.Turn turn, AssetDefinition asset, long units) {
        long before = turn.sale()
                .undone(each -> each.origin().forgottenTransaction() == null
                        ? each.refunded() + each.takenBack() + each.owed()
                        : 0);
        Spending all = new Spending(List.of(), 0, List.of(new AssetSpending(asset, before + units, false)));
        String wallet = turn.issuer().wallet().value();
        rules.policy(wallet).ifPresent(policy -> rules.requireAllowedAtOnce(policy, all));
    }

    private static void requireSettled(Sale sale, Part part) {
        String order = "order " + sale.terms().order();
        // A failed sale can have paid parts. If the chain has lost its spending, it can have earned points.
        if (sale.outcome().isFailed() && sale.spentLeft() == 0 && sale.earnedLeft() == 0) {
            throw new ProblemException(WalletProblem.SALE_FAILED, order + " has failed, so there is nothing to undo");
        }
        List<SaleRefund> requests =
                sale.requests().stream().filter(SaleRefund::isFirst).toList();
        boolean needsPoints = part.isWhole() || Objects.requireNonNullElse(part.earned(), 0L) > 0;
        // A refund that names its points would hide the share that an earlier one still has to take.
        boolean hidesShare = part.earned() != null && lacksShare(sale);
        boolean mustWait = hidesShare || (sale.isPostponed() ? needsPoints : sale.isWaiting());
        if (mustWait || requests.stream().anyMatch(each -> each.step().isPending())) {
            throw new TransferRefusedException(
                    WalletProblem.SALE_PENDING, order + " or its last refund is not final yet: wait, and try again");
        }
        if (requests.size() >= MAX_REFUNDS) {
            throw new ProblemException(
                    WalletProblem.TOO_MANY_REFUNDS,
                    order + " has had " + MAX_REFUNDS + " refunds: the issuer must refund the rest as an operation");
        }
    }

    /** Gives a sale all that blocks have undone of it. False if that is not possible now. */
    public boolean reconcile(String saleId) {
        Sale sale = store.find(saleId).orElseThrow();
        Holding holding = Holding.of(sale.terms());
        return attempt(holding, () -> Optional.of(ledger.complete(sale, false))).isPresent();
    }

    /** Whether the card of a sale has a debt or an unfinished refund. A sale that only spends costs no query. */
    public boolean hasWork(Sale sale) {
        return sale.requests().stream().anyMatch(SaleRefund::isUnfinished)
                || (sale.terms().earned() > 0
                        && sale.earning().isFinal()
                        && refunds.wakes(Holding.of(sale.terms())).isPresent());
    }

    /** Takes the next step for the card of a sale. Returns the transfer for which the card waits then. */
    public Optional<TransferId> advance(Sale sale) {
        return advance(Holding.of(sale.terms()));
    }

    private Optional<TransferId> advance(Holding holding) {
        return phase.allows(RecoveryNeed.EVERYTHING)
                ? attempt(holding, () -> orders.advance(holding))
                : Optional.empty();
    }

    /** Records what others have undone, continues refunds that no request waits for, and settles debts. */
    public void round() {
        nodes.network().ifPresent(network -> round(network.hash()));
    }

    private void round(BlockHash network) {
        long now = clock.millis();
        for (RefundStore.Named named : refunds.claimNamed(network, now, now + CLAIM_MILLIS)) {
            attempt(named.holding(), () -> {
                        ledger.salesOf(named).forEach(sale -> ledger.complete(sale, false));
                        return Optional.of(named);
                    })
                    .ifPresent(refunds::markRead);
        }
        refunds.claimDue(network, now, now + CLAIM_MILLIS).forEach(this::advance);
    }

    /** Empty if the work must wait. */
    private <T> Optional<T> attempt(Holding holding, Supplier<Optional<T>> work) {
        try {
            return nodes.requireNetwork().hash().equals(holding.network()) ? locked(holding, work) : Optional.empty();
        } catch (TransferRefusedException | ProblemException | NodeUnavailableException e) {
            LOG.debugf("the refunds of account %s must wait: %s", holding.account(), e.getMessage());
            return Optional.empty();
        } catch (RuntimeException e) {
            // The other cards would otherwise wait behind this one in every round.
            LOG.errorf(e, "could not continue the refunds of account %s", holding.account());
            return Optional.empty();
        }
    }
}
