package dev.rensa.wallet.payment;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.protocol.transaction.OperationKind;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.asset.LinePacker;
import dev.rensa.wallet.asset.OperationList;
import dev.rensa.wallet.asset.Placeholders;
import dev.rensa.wallet.asset.PlanningInput;
import dev.rensa.wallet.asset.PlanningState;
import dev.rensa.wallet.asset.RequestedHolds;
import dev.rensa.wallet.asset.Validity;
import dev.rensa.wallet.asset.ValidityStore;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.node.AccountViews;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.node.Fees;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.payment.PayoutSubmitter.PreparedPayout;
import dev.rensa.wallet.policy.Approval;
import dev.rensa.wallet.policy.ApprovalOperations;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.PayoutRequest;
import dev.rensa.wallet.transfer.TransferRequest;
import jakarta.inject.Singleton;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Turns drafts of assets into requests for the writer. It decides their fees, deadlines and last days, and reads the
 * state from which the writer chooses their lots. Thread-safe.
 */
@Singleton
public final class AssetPreparer {

    private final Nodes nodes;
    private final AccountViews accounts;
    private final Assets assets;
    private final ValidityStore validities;
    private final RefundPreparer refunds;
    private final FeeChoice fees;
    private final Deadlines deadlines;
    private final SecureRandom random = new SecureRandom();

    public AssetPreparer(
            Nodes nodes,
            AccountViews accounts,
            Assets assets,
            ValidityStore validities,
            RefundPreparer refunds,
            Fees fees,
            Deadlines deadlines) {
        this.nodes = nodes;
        this.accounts = accounts;
        this.assets = assets;
        this.validities = validities;
        this.fees = new FeeChoice(fees);
        this.refunds = refunds;
        this.deadlines = deadlines;
    }

    public PreparedTransfer transfer(Account from, AssetDraft draft, @Nullable String key, String actor) {
        return transfer(from, draft, key, actor, list -> refunds.withLots(from.key(), list));
    }

    /** The same with a function that gives the refunds their lots. */
    public PreparedTransfer transfer(
            Account from, AssetDraft draft, @Nullable String key, String actor, UnaryOperator<OperationList> withLots) {
        draft.operations().forEach(each -> requireRules(each.kind()));
        Network network = nodes.requireNetwork();
        AccountView sender = accounts.get(from.key());
        PlanningState state = assets.planningState(from.key(), draft.operations(), true);
        List<AssetOperation> marked = draft.operations().stream()
                .map(each -> RevocationMarks.add(each, nodes))
                .map(this::withSalt)
                .toList();
        List<AssetOperation> dated = withLastDays(marked, draft.definitions(), draft.validities(), state);
        long deadline = Objects.requireNonNullElse(draft.validUntilMillis(), deadlines.lastLedgerTime(state));
        Order order = new Order.Assets(
                withLots.apply(
                        OperationList.of(draft.definitions(), dated, deadline).withValidities(draft.validities())),
                fees.forAssets(draft.fee(), dated, network.minimumFee(), sender),
                draft.memo());
        String hash = RequestHashes.of(from.index(), draft);
        PlanningInput planning = new PlanningInput(state, draft.fee() == null ? network.minimumFee() : null);
        return new PreparedTransfer(
                new TransferRequest(network.hash(), from, order, key, hash, actor, null, planning),
                sender,
                draft.validUntilMillis() != null);
    }

    /** Prepares the operations of an approval as they were shown. Only their lots and a default deadline are new. */
    public PreparedTransfer approved(Account from, Approval approval, Amount fee, String memo) {
        ApprovalOperations awaiting = Objects.requireNonNull(approval.operations());
        OperationList shown = awaiting.list();
        Amount minimumFee = nodes.requireNetwork().minimumFee();
        AccountView sender = accounts.get(from.key());
        PlanningState state = assets.planningState(from.key(), shown.requested(), true);
        Order order = new Order.Assets(
                refunds.withLots(
                        from.key(),
                        awaiting.namesDeadline() ? shown : shown.withDeadline(deadlines.lastLedgerTime(state))),
                fees.forAssets(fee, shown.requested(), minimumFee, sender),
                memo);
        return new PreparedTransfer(
                new TransferRequest(
                        BlockHash.fromHex(approval.network()),
                        from,
                        order,
                        approval.transferKey(),
                        approval.requestHash(),
                        approval.requestedBy(),
                        approval.id(),
                        new PlanningInput(state, minimumFee)),
                sender);
    }

    /** The standings of the recipients are not read. A line to a frozen account fails later, and the others are paid. */
    public PreparedPayout payout(
            Account from, AssetDefinition definition, List<AssetOperation> lines, String key, String actor) {
        Network network = nodes.requireNetwork();
        AccountView sender = accounts.get(from.key());
        PlanningState state = assets.planningState(from.key(), lines, false);
        List<AssetOperation> dated = withLastDays(lines, Map.of(definition.id(), definition), Map.of(), state);
        List<Order> orders = new ArrayList<>();
        for (OperationList some :
                LinePacker.pack(definition, dated, deadlines.lastLedgerTime(state), network.maxTransactionBytes())) {
            orders.add(
                    new Order.Assets(some, fees.forAssets(null, some.requested(), network.minimumFee(), sender), ""));
        }
        String hash = RequestHashes.ofAssetPayout(from.index(), lines);
        PlanningInput planning = new PlanningInput(state, network.minimumFee());
        return new PreparedPayout(new PayoutRequest(network.hash(), from, orders, key, hash, actor, planning), sender);
    }

    /** Prepares one transfer whose lines succeed separately, as those of a payout do. They must fit into it. */
    public PreparedTransfer lines(
            Account from, AssetDefinition asset, List<AssetOperation> lines, String key, String actor) {
        PreparedPayout prepared = payout(from, asset, lines, key, actor);
        PayoutRequest all = prepared.request();
        if (all.orders().size() != 1) {
            throw new IllegalArgumentException("the lines need several transactions");
        }
        Order order = all.orders().getFirst();
        return new PreparedTransfer(
                new TransferRequest(all.network(), from, order, key, all.requestHash(), actor, null, all.planning()),
                prepared.sender());
    }

    /** Refuses an operation that came with later rules than the network has. */
    public void requireRules(OperationKind kind) {
        int needed = RulesVersion.of(kind);
        int rules = needed > RulesVersion.ASSETS ? assets.rules(needed) : needed;
        if (rules < needed) {
            throw new ProblemException(
                    WalletProblem.RULES_TOO_OLD,
                    "`" + kind.code() + "` needs rules " + needed + ", and this network has rules " + rules
                            + ": upgrade all nodes, wallets and explorers,"
                            + " then switch with `rensa validators arm`");
        }
    }

    /** Two holds with equal terms need different ids. */
    private AssetOperation withSalt(AssetOperation operation) {
        return operation instanceof HoldOperation.Place(HoldTerms terms)
                ? new HoldOperation.Place(RequestedHolds.withSalt(terms, random.nextLong()))
                : operation;
    }

    /** Gives issues without a last day that of their asset's default validity. */
    private List<AssetOperation> withLastDays(
            List<AssetOperation> operations,
            Map<AssetId, AssetDefinition> definitions,
            Map<AssetId, Validity> defined,
            PlanningState state) {
        Map<AssetId, Day> defaults = new HashMap<>();
        Function<AssetId, Day> lastDay =
                asset -> Objects.requireNonNullElseGet(defined.get(asset), () -> validities.find(asset))
                        .lastDay(Objects.requireNonNull(definitions.get(asset)).dayAt(state.timeMillis()));
        return operations.stream()
                .map(each -> each instanceof Issue it && it.lastDay().equals(Placeholders.DEFAULT_LAST_DAY)
                        ? new Issue(
                                it.asset(),
                                it.recipient(),
                                defaults.computeIfAbsent(it.asset(), lastDay),
                                it.amount(),
                                it.memo())
                        : each)
                .toList();
    }
}
