package dev.rensa.client.joint;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.rensa.client.error.JointException;
import dev.rensa.client.http.HttpCall;
import dev.rensa.client.http.WalletConnection;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.receipt.ReceiptVerifier;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;

/**
 * The steps that need a node: creating an account, proposing, sharing and submitting. Showing and signing need none.
 *
 * <pre>{@code
 * try (JointLedger ledger = JointLedger.at("http://127.0.0.1:8081")) {
 *     Proposal proposal = ledger.propose(treasury).pay(Coins.of(100), cafe, "rent");
 *     proposal = proposal.withSignature(first).withSignature(second);
 *     boolean paid = ledger.submit(proposal, Duration.ofMinutes(1)).isFinal();
 * }
 * }</pre>
 */
@CheckReturnValue
public final class JointLedger implements AutoCloseable {

    private static final Duration ANSWER_TIME = Duration.ofSeconds(30);
    private static final Duration RETRY_TIME = Duration.ofSeconds(20);

    private final Function<HttpCall, JsonObject> node;
    private final Runnable closing;

    private JointLedger(Function<HttpCall, JsonObject> node, Runnable closing) {
        this.node = node;
        this.closing = closing;
    }

    /** Uses the API of a node. A call that fails throws the same exceptions as a call of a wallet. */
    public static JointLedger at(String nodeUrl) {
        WalletConnection connection = new WalletConnection(
                URI.create(nodeUrl.replaceFirst("/+$", "")), Map::of, ANSWER_TIME, RETRY_TIME, null);
        return new JointLedger(connection::json, connection::close);
    }

    /** Uses your own way to a node. It throws {@link dev.rensa.client.error.RefusalException} for a refusal. */
    public static JointLedger over(Function<HttpCall, JsonObject> node) {
        return new JointLedger(node, () -> {});
    }

    /**
     * Computes an account of the node's network. The ledger does not change.
     *
     * @throws JointException if the account could receive money but not spend it
     */
    public JointAccount create(JointPolicy policy) {
        return JointAccount.create(node.apply(HttpCall.get("genesis")), rules(status()), policy);
    }

    /** Begins a proposal under the account's present signers. */
    public ProposalOrder propose(JointAccount account) {
        JointAccount.requireRules(rules(statusIn(account)));
        return new ProposalOrder(node, account, null, null);
    }

    /** The account's present signers, and the open proposals in the node's queue. */
    public OpenProposals open(JointAccount account) {
        JsonObject ledger = statusIn(account).object("ledger");
        return new NodeQueue(node, account).open(ledger.instant("timeMillis"));
    }

    /**
     * Puts a proposal into the queue, where the other members see it. A present signer must have signed it. A member's
     * wallet service submits it once it has enough signatures.
     *
     * @return a copy that also has the signatures that the node knows
     * @throws dev.rensa.client.error.RefusalException if the node refuses it now
     */
    public Proposal share(Proposal proposal) {
        JointAccount.requireRules(rules(statusIn(proposal.account())));
        return proposal.withSignaturesOf(node.apply(
                HttpCall.of("POST", "proposals").body(proposal.toQueueEntry()).repeatable()));
    }

    /**
     * Gives a signed proposal to the node, and waits until its nonce is used for good. Any number of calls, with any
     * signers, carry it out at most once. After a failure, call it again: do not make a new proposal.
     *
     * @throws JointException if it has too few signatures
     * @throws dev.rensa.client.error.RefusalException if the node refuses it now. Its signatures stay valid
     */
    public Submission submit(Proposal proposal, Duration patience) {
        return submit(proposal, patience, proposal.account().verifier());
    }

    /**
     * Submits with your own verifier of the node's receipts. After a restore of the ledger, pass {@code
     * account.verifier().restored(…)}. A node could otherwise prove an outcome with a block that the ledger has lost.
     */
    public Submission submit(Proposal proposal, Duration patience, ReceiptVerifier verifier) {
        JointAccount.requireRules(rules(statusIn(proposal.account())));
        return new Delivery(node, proposal, patience, verifier).run();
    }

    private JsonObject status() {
        return node.apply(HttpCall.get("status"));
    }

    private JsonObject statusIn(JointAccount account) {
        JsonObject status = status();
        if (!status.text("networkHash").equals(account.networkHash())) {
            throw new JointException(
                    "wrong-network",
                    "The node is in another network than the account, whose network is " + account.networkHash() + ".");
        }
        return status;
    }

    private static long rules(JsonObject status) {
        return status.object("ledger").number("rules");
    }

    @Override
    public void close() {
        closing.run();
    }
}
