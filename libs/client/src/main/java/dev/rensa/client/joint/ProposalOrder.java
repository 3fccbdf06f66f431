package dev.rensa.client.joint;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.error.JointException;
import dev.rensa.client.http.HttpCall;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.request.NewHold;
import dev.rensa.client.request.Operation;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Makes a proposal with the least fee, and with the first nonce that no proposal in the node's queue has. It sends
 * nothing, and reserves nothing. A proposal has no deadline, because signing can take days. Immutable.
 */
@CheckReturnValue
public final class ProposalOrder {

    private static final int COINS_VERSION = 3;
    private static final int ASSETS_VERSION = 4;
    private static final int REVISED_COINS_VERSION = 5;
    private static final int REVISED_ASSETS_VERSION = 6;
    private static final int CHANGE_VERSION = 7;
    private static final long NO_DEADLINE = 0;
    private static final int NETWORK_ID_DIGITS = 8;

    private final Function<HttpCall, JsonObject> node;
    private final JointAccount account;
    private final @Nullable Long nonce;
    private final @Nullable Coins fee;

    /**
     * What the node says when a proposal is made.
     *
     * @param present the account under its present policy
     * @param nonce the one that the proposal gets
     */
    private record State(JsonObject balances, JointAccount present, long nonce) {

        long number(String field) {
            return balances.number(field);
        }

        boolean isRevised() {
            return present.revision() > 0;
        }

        /** R-J6: versions from 5 on sign the policy too. */
        String withPolicy(BodyWriter body) {
            return body.u64(present.revision()).toHex() + present.policy().bytes();
        }

        void requireRoom(int bytesBesidePolicy) {
            if (!present.fitsIntoBlock(bytesBesidePolicy)) {
                throw new JointException(
                        "size-limit",
                        "This proposal does not fit into a block. Use fewer operations or signers, or shorter memos.");
            }
        }
    }

    ProposalOrder(
            Function<HttpCall, JsonObject> node, JointAccount account, @Nullable Long nonce, @Nullable Coins fee) {
        this.node = node;
        this.account = account;
        this.nonce = nonce;
        this.fee = fee;
    }

    /** Chooses the nonce, for example to follow a proposal that is not in the queue. */
    public ProposalOrder nonce(long chosen) {
        return new ProposalOrder(node, account, chosen, fee);
    }

    /** Chooses the fee. */
    public ProposalOrder fee(Coins chosen) {
        return new ProposalOrder(node, account, nonce, chosen);
    }

    /** Proposes to pay coins to an address. Everybody in the network can read the memo. */
    public Proposal pay(Coins amount, String recipient, String memo) {
        if (amount.mon() <= 0) {
            throw new IllegalArgumentException("the amount must be above 0");
        }
        State state = state();
        Coins paid = feeOf(minimumFee());
        if (amount.mon() > Long.MAX_VALUE - paid.mon()) {
            throw new IllegalArgumentException(
                    "amount and fee together may be at most " + Coins.ofMon(Long.MAX_VALUE) + " coins");
        }
        BodyWriter body = begin(state.isRevised() ? REVISED_COINS_VERSION : COINS_VERSION, state)
                .party(Party.parse(recipient, account.network()))
                .u64(amount.mon())
                .u64(paid.mon())
                .u64(NO_DEADLINE)
                .memo(memo);
        requireCoins(state, amount.plus(paid));
        return proposal(state, body, List.of());
    }

    /**
     * Proposes operations on assets, which succeed together or not at all. An issue must name its last day, because a
     * default validity is a setting of a wallet service. Refunds and certified totals are not available.
     */
    public Proposal perform(Operation... operations) {
        if (operations.length == 0) {
            throw new IllegalArgumentException("a proposal needs an operation");
        }
        State state = state();
        List<Step> steps = OperationPlanner.plan(ledger(state), List.of(operations));
        // R-A4: each definition costs one coin.
        Coins definitions =
                Coins.of(steps.stream().filter(Step.Define.class::isInstance).count());
        return ofSteps(state, steps, feeOf(minimumFee().plus(definitions)));
    }

    /**
     * Proposes a hold, or with a price an offer. Its duration counts from now, because the signers sign its deadline. No
     * wallet service releases it afterwards, so propose {@link #release}, or let any other account do that.
     */
    public Proposal hold(NewHold hold, String memo) {
        State state = state();
        return ofHold(state, planner -> planner.place(hold, memo, state.nonce()));
    }

    /** Proposes to take coins from a hold without a price. It must be submitted before the hold's deadline. */
    public Proposal take(String holdId, Coins coins) {
        return ofHold(state(), planner -> planner.take(holdId, coins));
    }

    /** The same for an asset. */
    public Proposal take(String holdId, Quantity quantity) {
        return ofHold(state(), planner -> planner.take(holdId, quantity));
    }

    /** Proposes to take all of a hold, and to pay its price if it has one. */
    public Proposal accept(String holdId) {
        return ofHold(state(), planner -> planner.accept(holdId));
    }

    /** Proposes to return a hold to its payer. The payee may at any time, and any account after the deadline. */
    public Proposal release(String holdId) {
        return ofHold(state(), planner -> planner.release(holdId));
    }

    private Proposal ofHold(State state, Function<HoldPlanner, HoldPlanner.Plan> planning) {
        HoldPlanner.Plan plan = planning.apply(new HoldPlanner(ledger(state)));
        Coins paid = feeOf(minimumFee());
        // The payer of an offer chooses its price, which may have no sum with the fee.
        requireCoins(
                state,
                Coins.ofMon(Math.min(plan.spent().mon(), Long.MAX_VALUE - paid.mon()))
                        .plus(paid));
        return ofSteps(state, List.of(plan.step()), paid);
    }

    /**
     * Proposes other signers for the same address. It needs enough signatures of the present signers, and enough of the
     * next ones. Once it is carried out, the present policy and all its other proposals are void.
     */
    public Proposal changeSigners(JointPolicy next) {
        long rules = node.apply(HttpCall.get("status")).object("ledger").number("rules");
        if (rules < JointAccount.RULES_OF_CHANGES) {
            throw new JointException(
                    "needs-rules",
                    "Signers can change from rules " + JointAccount.RULES_OF_CHANGES
                            + " on, and this network has rules " + rules
                            + " (docs/operate/upgrades.md#upgrade-the-rules).");
        }
        State state = state();
        Coins paid = feeOf(minimumFee());
        BodyWriter body =
                begin(CHANGE_VERSION, state).u64(paid.mon()).u64(NO_DEADLINE).sized(new BodyWriter());
        requireCoins(state, paid);
        requireKnown(state);
        state.requireRoom(body.length() + Long.BYTES + next.signedSize());
        return new Proposal(account, state.withPolicy(body) + next.bytes(), List.of());
    }

    /** Proposes a transaction that only uses the nonce of another proposal. It needs as many signers as a payment. */
    public Proposal cancel(Proposal other) {
        if (!other.account().address().equals(account.address())) {
            throw new JointException("wrong-account", "That proposal belongs to another account.");
        }
        ProposalOrder order = nonce(other.nonce());
        State state = order.state();
        // A node replaces a waiting transaction only for a tenth more.
        long offered = other.content().number("fee");
        long replacing = Math.max(minimumFee().mon(), offered + offered / 10 + 1);
        // The other proposal may never have been signed, so its fee alone must not make a cancellation expensive.
        boolean mayWait = state.number("pendingTransactions") > 0
                && replacing
                        <= Math.min(
                                state.number("balance"),
                                2 * minimumFee().mon() + Coins.of(1).mon());
        if (fee == null
                && !mayWait
                && state.number("pendingTransactions") > 0
                && other.missing() == 0
                && replacing <= state.number("balance")) {
            throw new JointException(
                    "fee-needed",
                    "That proposal has a high fee, and may wait at a node. To replace it there, name a fee of "
                            + Coins.ofMon(replacing) + ". If nobody has submitted it, name the minimum fee.");
        }
        return order.ofSteps(state, List.of(), fee == null && mayWait ? Coins.ofMon(replacing) : feeOf(minimumFee()));
    }

    private Proposal ofSteps(State state, List<Step> steps, Coins paid) {
        BodyWriter operations = new BodyWriter();
        steps.forEach(step -> step.write(operations));
        BodyWriter body = begin(state.isRevised() ? REVISED_ASSETS_VERSION : ASSETS_VERSION, state)
                .u64(paid.mon())
                .u64(NO_DEADLINE)
                .sized(operations);
        requireCoins(state, paid);
        requireKnown(state);
        return proposal(
                state,
                body,
                steps.stream()
                        .flatMap(step -> step.assets().stream())
                        .distinct()
                        .toList());
    }

    private Proposal proposal(State state, BodyWriter body, List<Definition> assets) {
        state.requireRoom(body.length() + (state.isRevised() ? Long.BYTES : 0));
        List<String> definitions = assets.stream()
                .map(asset -> asset.write(new BodyWriter()).toHex())
                .toList();
        return new Proposal(account, state.isRevised() ? state.withPolicy(body) : body.toHex(), definitions);
    }

    private LedgerView ledger(State state) {
        return new LedgerView(node, account, isNext(state));
    }

    /** R-A3: where fees are 0, the ledger refuses the operations of an account that has never had anything. */
    private void requireKnown(State state) {
        if (isNext(state)
                && state.number("balance") == 0
                && state.number("nextNonce") == 0
                && !node.apply(HttpCall.get("accounts", account.address(), "lots")
                                .query("limit", 1))
                        .flag("known")) {
            throw new JointException(
                    "unknown-sender", "This account has never received coins or assets, so it cannot send yet.");
        }
    }

    private State state() {
        // The queue is read first, so that a proposal which is carried out meanwhile does not leave its nonce free.
        NodeQueue queue = new NodeQueue(node, account);
        JsonObject state = node.apply(HttpCall.get("accounts", account.address()));
        if (nonce != null && nonce < state.number("nextNonce")) {
            throw new JointException(
                    "nonce-too-low",
                    "The nonce " + nonce + " is used already, and the next one is " + state.number("nextNonce")
                            + ". Submitting a proposal with a used nonce tells what became of it.");
        }
        return new State(
                state,
                queue.account(),
                nonce == null
                        ? queue.freeNonceFrom(state.number("pendingNextNonce"), state.number("nextNonce"))
                        : nonce);
    }

    private BodyWriter begin(int version, State state) {
        return new BodyWriter()
                .u8(version)
                .bytes(HexFormat.of().parseHex(account.networkHash(), 0, NETWORK_ID_DIGITS))
                .party(Party.parse(account.address(), account.network()))
                .u64(state.nonce());
    }

    private Coins minimumFee() {
        return Coins.ofMon(account.genesis().number("minimumFee"));
    }

    private Coins feeOf(Coins least) {
        if (fee != null && fee.compareTo(least) < 0) {
            throw new JointException("fee-below-minimum", "The fee must be at least " + least + " coins.");
        }
        return fee == null ? least : fee;
    }

    /** Otherwise earlier proposals come first, and today's ledger says little about this one. */
    private boolean isNext(State state) {
        return state.nonce() == state.number("nextNonce");
    }

    private void requireCoins(State state, Coins needed) {
        if ((nonce == null || isNext(state)) && needed.mon() > state.number("balance")) {
            throw new JointException(
                    "insufficient-funds",
                    "This needs " + needed + " coins with its fee, but " + account.address() + " has "
                            + Coins.ofMon(state.number("balance")) + ".");
        }
    }
}
