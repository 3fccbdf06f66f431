package dev.rensa.wallet.shop.sale;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.api.asset.LotsView;
import dev.rensa.protocol.api.route.AssetApi;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetFlag;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.transaction.AssetOperation.Redeem;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.wallet.asset.Placeholders;
import dev.rensa.wallet.asset.PlanningInput;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.node.Node;
import dev.rensa.wallet.node.NodeHealth;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.payment.PreparedTransfer;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.shop.card.CardCode;
import dev.rensa.wallet.shop.card.Cards;
import dev.rensa.wallet.shop.order.AssetOrders;
import dev.rensa.wallet.transfer.Acceptance;
import dev.rensa.wallet.transfer.Companion;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferRefusedException;
import dev.rensa.wallet.transfer.Transition;
import dev.rensa.wallet.transfer.dbrestore.BlockTrigger;
import dev.rensa.wallet.transfer.recovery.RecoveryNeed;
import dev.rensa.wallet.transfer.recovery.RecoveryPhase;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Accepts and finds sales. Thread-safe. */
@Singleton
public final class Sales {

    /** How long a sale may wait for its block. The clocks of validators may differ by a minute. */
    private static final Duration VALID_FOR = Duration.ofMinutes(2);

    /** The same where blocks are slow. Miners need longer for about one block in 22,000. */
    private static final int VALID_SPACINGS = 10;

    /** How long after its day a repetition still counts as the same purchase, whose answer was lost. */
    private static final Duration AFTER_MIDNIGHT = Duration.ofHours(1);

    private final BlockTrigger trigger;
    private final RecoveryPhase phase;
    private final ForgottenSales forgotten;
    private final SaleStore store;
    private final Cards cards;
    private final AssetOrders orders;
    private final Earnings earnings;
    private final Assets assets;
    private final Nodes nodes;
    private final Clock clock;
    private final SaleLocks locks = new SaleLocks();

    public Sales(
            SaleStore store,
            Cards cards,
            AssetOrders orders,
            Earnings earnings,
            Assets assets,
            Nodes nodes,
            Clock clock,
            ForgottenSales forgotten,
            RecoveryPhase phase,
            BlockTrigger trigger) {
        this.trigger = trigger;
        this.phase = phase;
        this.forgotten = forgotten;
        this.store = store;
        this.cards = cards;
        this.orders = orders;
        this.earnings = earnings;
        this.assets = assets;
        this.nodes = nodes;
        this.clock = clock;
    }

    /** A request for a sale. At least one of its amounts is above 0. */
    public record Charge(Seller seller, String order, CardCode card, AssetDefinition asset, long spent, long earned) {}

    /** A sale, and whether an earlier request made it. */
    public record Charged(Sale sale, boolean repeated) {}

    /** Accepts a sale. A repetition is answered before anything else is checked, because that may have changed since. */
    public Charged charge(Charge charge) {
        BlockHash network = nodes.requireNetwork().hash();
        // A stale node hides a forgotten sale, and the forgotten refund of a stored one.
        trigger.require(RecoveryNeed.NOT_FOUND, () -> knownAccount(charge));
        String id = Sale.id(network, charge.seller().shop(), charge.order());
        return locks.holding(
                id,
                () -> earlier(id, charge).orElseGet(() -> {
                    try {
                        return accept(network, id, charge);
                    } catch (TransferRefusedException | ProblemException e) {
                        // A refusal tells the till that nothing is paid. But the sale may still return from the ledger,
                        // or another replica may just have accepted it.
                        return forgotten
                                .find(network, charge.seller().shop(), charge.order())
                                .flatMap(_ -> earlier(id, charge))
                                .orElseThrow(() -> isUsedKey(e) ? orderTaken(charge.order()) : e);
                    }
                }));
    }

    /**
     * Whether sales are refused only until validators answer. A request can wait for that. It cannot be stored
     * meanwhile, because its row would keep a forgotten sale with the same order number from returning.
     */
    public boolean awaitsValidators() {
        return phase.state().waitsOnlyForNewBlock() && standstill().isEmpty();
    }

    /** The ledger has another sale with this order number, which could not return. */
    private static boolean isUsedKey(RuntimeException refusal) {
        return refusal instanceof TransferRefusedException it && it.problem() == WalletProblem.IDEMPOTENCY_KEY_REUSED;
    }

    private Optional<Charged> earlier(String id, Charge charge) {
        return store.find(id).map(first -> {
            forgotten.requireWhole(first);
            // Its refunds may have returned since the first read.
            Sale sale = store.find(id).orElseThrow();
            Sale.Terms terms = sale.terms();
            boolean isReturned = store.hasReturned(id);
            boolean isOfCard = cards.belongsTo(charge.card(), terms.wallet());
            if (isReturned && !isOfCard) {
                // The card may have been lost with the sale. A new order number would then charge the customer twice.
                var _ = cards.presented(charge.card(), charge.seller().guesser());
            }
            // The ledger does not always show the till, and never points that were only promised.
            boolean lacksPoints = isReturned && terms.earned() == 0 && charge.earned() > 0;
            if (!(isReturned || terms.till().equals(charge.seller().till()))
                    || !terms.asset().equals(charge.asset().id())
                    || terms.spent() != charge.spent()
                    || !(lacksPoints || terms.earned() == charge.earned())
                    || !isOfCard) {
                throw orderTaken(charge.order());
            }
            if (!sale.isAbandoned() && sale.hasRefund()) {
                throw new TransferRefusedException(
                        WalletProblem.ORDER_UNDONE,
                        "order " + charge.order() + " was undone, wholly or in part, and is not charged again:"
                                + " use a new order number");
            }
            return new Charged(lacksPoints && !sale.isAbandoned() ? promise(terms, charge) : sale, true);
        });
    }

    private Sale promise(Sale.Terms terms, Charge charge) {
        DailyLimits limits =
                new DailyLimits(store, charge.seller(), charge.asset(), today(charge)).ofSale(0, charge.earned());
        store.addEarned(terms.id(), charge.earned(), limits::count);
        return store.find(terms.id()).orElseThrow();
    }

    /** Whether a repetition comes so late that it is probably another purchase with a used order number. */
    public boolean isOfEarlierDay(Sale sale, AssetDefinition asset) {
        Optional<StatusView.LedgerView> ledger;
        try {
            ledger = Optional.ofNullable(nodes.ask(Node::status).ledger());
        } catch (NodeUnavailableException e) {
            ledger = Optional.empty();
        }
        long now = ledger.map(StatusView.LedgerView::timeMillis).orElseGet(clock::millis);
        return sale.terms().day().isBefore(asset.dayAt(now - AFTER_MIDNIGHT.toMillis()));
    }

    /** Why no sale becomes final now, by the last health checks of the nodes. */
    public Optional<Transfer.Reason> standstill() {
        return NodeHealth.isStandstillConfirmed(nodes.health())
                ? Optional.of(new Transfer.Reason(WalletProblem.STANDSTILL.code(), "the network makes no blocks now"))
                : Optional.empty();
    }

    private Charged accept(BlockHash network, String id, Charge charge) {
        Seller seller = charge.seller();
        // The card comes first. If a restore has lost it, its sale may be paid, also during a standstill.
        Account holder = cards.holder(charge.card(), seller.guesser());
        standstill().ifPresent(reason -> {
            throw new ProblemException(
                    WalletProblem.STANDSTILL, reason.detail() + ", so nothing was charged: take another payment");
        });

        phase.require(() -> forgotten.areExamined(network, holder.key()));
        // A cancellation needs this answer, also when no node can be asked.
        var _ = orders.couldRefund(charge.asset().id());
        // The lots come with the day. A sale that earns has other calls to make first, and its lots would age
        // meanwhile.
        Optional<PreparedTransfer> spending =
                charge.earned() == 0 ? Optional.of(prepareSpending(holder, id, charge)) : Optional.empty();
        AssetId asset = charge.asset().id();
        Day day = spending.flatMap(it -> it.dayOf(asset)).orElseGet(() -> today(charge));
        Sale.Terms terms = terms(network, charge, holder, day);
        DailyLimits limits =
                new DailyLimits(store, seller, charge.asset(), terms.day()).ofSale(terms.spent(), terms.earned());
        boolean hasTwoParts = terms.spent() > 0 && terms.earned() > 0;
        if (hasTwoParts) {
            earnings.requirePossible(terms);
        }
        Long due = hasTwoParts ? terms.atMillis() + Earnings.DUE_AFTER_MILLIS : null;
        Rows rows = new Rows(terms, due, limits);
        Acceptance acceptance = terms.spent() > 0
                ? spend(spending.orElseGet(() -> prepareSpending(holder, id, charge)), rows)
                : orders.order(earnings.prepareFirst(terms, seller.actor()).validAtMost(validFor()), rows);
        TransferId first = acceptance.transfer().id();
        if (acceptance.replayed()) {
            // The backup of an earlier version has the transfer without its sale.
            store.add(terms, first, due);
            return earlier(terms.id(), charge).orElseThrow();
        }
        if (rows.isDivided) {
            return new Charged(store.find(id).orElseThrow(), false);
        }
        if (hasTwoParts) {
            earnings.expect(terms);
        }
        SaleStep earning = terms.earned() == 0 ? SaleStep.DONE : SaleStep.pending(hasTwoParts ? null : first);
        return new Charged(
                new Sale(terms, terms.spent() > 0 ? SaleStep.pending(first) : SaleStep.DONE, earning, List.of()),
                false);
    }

    private Optional<Account> knownAccount(Charge charge) {
        AssetId asset = charge.asset().id();
        return orders.issuer(asset)
                .or(() -> cards.findHolder(charge.card())
                        .filter(it -> assets.lots(it.key(), asset).known()));
    }

    private Duration validFor() {
        long spacingMillis = nodes.requireNetwork().spacingMillis();
        return Duration.ofMillis(Math.max(VALID_FOR.toMillis(), VALID_SPACINGS * spacingMillis));
    }

    /** Divides only what fits no single transaction, and only if the wallet could return a part. */
    private Acceptance spend(PreparedTransfer prepared, Rows rows) {
        PreparedTransfer spending =
                prepared.validAtMost(validFor()).withDeadline(millis -> TillTag.on(millis, rows.terms.till()));
        try {
            return orderPatiently(spending.forSale(PlanningInput.Division.FOUND), rows);
        } catch (TransferRefusedException e) {
            if (!e.document().code().equals(RejectionReason.SIZE_LIMIT.code())
                    || !orders.canRefund(rows.terms.asset())) {
                throw e;
            }
            return orderPatiently(spending.forSale(PlanningInput.Division.ALLOWED), rows);
        }
    }

    /**
     * A failed sale has used a nonce, so the writer refuses the card's next sale until the wallet has read the block of its
     * view. Each attempt keeps that view, because a newer one could always be ahead.
     */
    private Acceptance orderPatiently(PreparedTransfer spending, Rows rows) {
        List<Acceptance> accepted = new ArrayList<>();
        phase.require(() -> {
            try {
                accepted.add(orders.order(spending, rows));
            } catch (TransferRefusedException e) {
                if (e.problem() != WalletProblem.BUSY || e.obstacle().isPresent()) {
                    throw e;
                }
            }
            return !accepted.isEmpty();
        });
        return accepted.getFirst();
    }

    /** What the commit of a sale's first transfers stores. */
    private final class Rows implements Companion {

        private final Sale.Terms terms;
        private final @Nullable Long dueAtMillis;
        private final DailyLimits limits;

        /** Set by the writer thread. It only makes the request read the stored sale, so a rollback may leave it. */
        private volatile boolean isDivided;

        Rows(Sale.Terms terms, @Nullable Long dueAtMillis, DailyLimits limits) {
            this.terms = terms;
            this.dueAtMillis = dueAtMillis;
            this.limits = limits;
        }

        @Override
        public void write(Transfer accepted) {
            if (!store.add(terms, accepted.id(), dueAtMillis)) {
                throw orderTaken(terms.order());
            }
            limits.count();
        }

        @Override
        public void writeAll(List<Transition> steps, BiConsumer<Transfer, TransferRefusedException> refused) {
            List<SaleStore.NewSale> sales = new ArrayList<>();
            List<DailyLimits> used = new ArrayList<>();
            for (Transition step : steps) {
                Rows rows = (Rows) Objects.requireNonNull(step.companion());
                sales.add(new SaleStore.NewSale(rows.terms, step.after().id(), rows.dueAtMillis));
                used.add(rows.limits);
            }
            List<Boolean> added = store.addAll(sales);
            for (int index = 0; index < steps.size(); index++) {
                if (!added.get(index)) {
                    String order = sales.get(index).terms().order();
                    refused.accept(steps.get(index).after(), orderTaken(order));
                }
            }
            DailyLimits.countAll(
                    store, used, (why, index) -> refused.accept(steps.get(index).after(), why));
        }

        @Override
        public void writeParts(List<Transfer> parts) {
            write(parts.getLast());
            store.addParts(terms.id(), parts.stream().map(Sale.Part::accepted).toList());
            isDivided = true;
        }
    }

    /** Also refuses the points of a frozen shop. The ledger checks the shop only in a redemption. */
    private Day today(Charge charge) {
        AssetDefinition asset = charge.asset();
        if (charge.spent() > 0 || !asset.is(AssetFlag.CONTROLLABLE)) {
            return assets.today(asset.id());
        }
        String shop = new Address(
                        nodes.requireNetwork().addressPrefix(), charge.seller().shop())
                .toString();
        LotsView view = assets.ask(node -> node.lots(shop, asset.id().toHex(), null, AssetApi.MAX_LOTS));
        if (view.next() != null) {
            view = assets.lots(charge.seller().shop(), asset.id());
        }
        if (Assets.standing(view, asset.id()).frozen()) {
            throw new ProblemException(
                    RejectionReason.ACCOUNT_FROZEN,
                    "the issuer of " + asset.symbol() + " has frozen the shop's account");
        }
        return asset.dayAt(view.timeMillis());
    }

    private Sale.Terms terms(BlockHash network, Charge charge, Account holder, Day day) {
        return new Sale.Terms(
                network,
                charge.seller().shop(),
                charge.seller().till(),
                charge.order(),
                holder.wallet(),
                holder.key(),
                charge.asset().id(),
                day,
                clock.millis(),
                charge.spent(),
                charge.earned());
    }

    private PreparedTransfer prepareSpending(Account holder, String id, Charge charge) {
        Seller seller = charge.seller();
        Redeem redeem =
                new Redeem(charge.asset().id(), seller.shop(), Placeholders.NO_LOT, charge.spent(), charge.order());
        return orders.prepare(holder, charge.asset(), redeem, charge.order(), Sale.SPENDING_KEY + id, seller.actor());
    }

    private static TransferRefusedException orderTaken(String order) {
        return new TransferRefusedException(
                WalletProblem.ORDER_TAKEN,
                "order " + order + " of this shop is a sale with another card, amount or till: use a new order number");
    }

    /** Whether any sale may lack refunds that the ledger has. Ask before reading the sales that an answer shows. */
    public boolean isRecovering() {
        return !phase.mayAnswerNotFound();
    }

    /** The same for one sale. */
    public boolean isRecovering(Sale sale) {
        return isRecovering()
                || !forgotten.isWhole(sale.terms())
                || !forgotten.withUnreadRefunds(List.of(sale)).isEmpty();
    }

    /** The ids of the sales whose refunds are still being read, which can outlast the recovery phase. */
    public Set<String> awaitingRefunds(List<Sale> sales) {
        Set<String> ids = new HashSet<>(forgotten.withUnreadRefunds(sales));
        ids.addAll(store.awaitingRefunds(
                sales.stream().map(each -> each.terms().id()).toList()));
        return ids;
    }

    /**
     * A sale that the seller may see.
     *
     * @throws ProblemException if there is none
     */
    public Sale find(Seller seller, String order) {
        Sale sale = lookUp(seller, order)
                .orElseThrow(() -> new ProblemException(
                        WalletProblem.UNKNOWN_ORDER,
                        "this shop has no sale with the order number " + order
                                + ". Another shop's sale can be read and undone only there"));
        if (!seller.reaches(sale) && !isOfUnknownTill(sale, seller)) {
            throw new ProblemException(
                    WalletProblem.OTHER_TILL,
                    "order " + order
                            + " was not sold at this till: use the till that sold it, or ask an administrator");
        }
        return sale;
    }

    /** The sale of any till of the seller's shop. Empty only if the ledger lacks it too. */
    public Optional<Sale> lookUp(Seller seller, String order) {
        return forgotten.find(nodes.requireNetwork().hash(), seller.shop(), order);
    }

    private boolean isOfUnknownTill(Sale sale, Seller asking) {
        Sale.Terms terms = sale.terms();
        return terms.till().isEmpty()
                && asking.assets().stream()
                        .anyMatch(each -> each.definition().id().equals(terms.asset()))
                && store.hasReturned(terms.id());
    }
}
