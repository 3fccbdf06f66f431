package dev.rensa.wallet.joint;

import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.transaction.JointDraft;
import dev.rensa.protocol.transaction.JointProposal;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.access.AuditLog;
import dev.rensa.wallet.key.Wallets;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.problem.WalletProblem;
import jakarta.inject.Singleton;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes a member's proposals. For example, for a payment:
 *
 * <ol>
 *   <li>A known idempotency key gets its proposal, whatever would refuse a new one.
 *   <li>The node's queue is read, so that the nonces of other members' proposals count as taken.
 *   <li>Under the account's lock, the draft gets its nonce and the member's signature. Both are stored with the key.
 *   <li>Only then does the proposal go to a node.
 * </ol>
 *
 * Thread-safe.
 */
@Singleton
public final class Proposer {

    private final JointAccounts accounts;
    private final JointAccountStore accountStore;
    private final ProposalStore proposals;
    private final AccountEditor editor;
    private final QueueExchange exchange;
    private final ProposalStandings standings;
    private final RepeatedPayments repeated;
    private final Wallets wallets;
    private final Nodes nodes;
    private final Assets assets;
    private final AuditLog audit;

    /**
     * Who asks, and under which idempotency key.
     *
     * @param content tells a repetition from another request with the same key
     */
    public record Request(String actor, @Nullable String key, String content) {

        Hash hash() {
            return Hash.of(Sha256.hash(content.getBytes(StandardCharsets.UTF_8)));
        }
    }

    /** The proposal of a request, and whether an earlier attempt has made it. */
    public record Proposed(Hash digest, boolean isReplayed) {}

    public Proposer(
            JointAccounts accounts,
            JointAccountStore accountStore,
            ProposalStore proposals,
            AccountEditor editor,
            QueueExchange exchange,
            ProposalStandings standings,
            RepeatedPayments repeated,
            Wallets wallets,
            Nodes nodes,
            Assets assets,
            AuditLog audit) {
        this.accounts = accounts;
        this.accountStore = accountStore;
        this.proposals = proposals;
        this.editor = editor;
        this.exchange = exchange;
        this.standings = standings;
        this.repeated = repeated;
        this.wallets = wallets;
        this.nodes = nodes;
        this.assets = assets;
        this.audit = audit;
    }

    /** Proposes something. The intent is read only for a new request, because that may need a node. */
    public Proposed propose(JointAccount account, Request request, Supplier<Intent> intent) {
        return earlier(account, request).orElseGet(() -> {
            Intent wanted = intent.get();
            // A change of the signers pays nothing, and a leaving signer must not block it with a copy.
            if (request.key() == null || wanted instanceof Intent.Change) {
                var _ = exchange.pull(account);
                return make(account, request, wanted, (_, _) -> {});
            }
            exchange.pullFromSeveral(account);
            return make(account, request, wanted, repeated.catchUp(account));
        });
    }

    /** Proposes again what has lost its nonce, unless a member has done that already. */
    public Proposed repeat(ProposalStanding ended, Request request) {
        return earlier(ended.account(), request).orElseGet(() -> {
            if (!ended.actions().contains(ProposalStanding.Action.REPEAT)) {
                throw notRepeatable();
            }
            var _ = exchange.pull(ended.account());
            return make(ended.account(), request, Intent.of(ended), (_, _) -> {
                if (standings.wasRepeated(ended.account(), ended.proposal())) {
                    throw notRepeatable();
                }
            });
        });
    }

    private static ProblemException notRepeatable() {
        return new ProblemException(
                WalletProblem.NOT_REPEATABLE,
                "only a proposal that is `lost` or `signers-changed` can be repeated, and only if nobody has proposed"
                        + " the same since");
    }

    private Proposed make(
            JointAccount account, Request request, Intent intent, BiConsumer<JointAccount, JointDraft> lastCheck) {
        if (intent instanceof Intent.Change) {
            accounts.requireRules(RulesVersion.POLICY_CHANGES, "the signers of a joint account cannot change");
        }
        Drafting drafting = new Drafting(intent, account.key(), nodes.requireNetwork(), assets);
        Proposed proposed = editor.get(
                account,
                edit -> earlier(account, request)
                        .orElseGet(() -> new Proposed(store(edit, drafting, intent, request, lastCheck), false)));
        exchange.hurry(account);
        return proposed;
    }

    private Hash store(
            AccountEdit edit,
            Drafting drafting,
            Intent intent,
            Request request,
            BiConsumer<JointAccount, JointDraft> lastCheck) {
        JointAccount account = edit.account();
        AccountPosition position = AccountPosition.of(account, proposals);
        JointDraft draft = drafting.draft(account, position, proposals.open(account));
        lastCheck.accept(account, draft);
        JointProposal proposal = JointProposal.unsigned(draft);
        if (draft.keys().contains(account.ownKey())) {
            try (PrivateKey key = wallets.signerKey(account.wallet())) {
                proposal = proposal.signedBy(key, account.network());
            }
        }
        Hash digest = edit.merge(proposal).digest();
        if (request.key() != null) {
            proposals.save(account, request.key(), new ProposalStore.Request(request.hash(), digest));
        }
        if (intent instanceof Intent.Change change) {
            accountStore.rename(account, account.name(), JointAccounts.joined(account, change.names()));
        }
        audit.add(
                request.actor(),
                "proposal-made",
                accounts.describe(account) + ", proposal " + digest.toHex()
                        + (proposal.signatures().isEmpty() ? "" : ", signed by " + account.ownKey()));
        return digest;
    }

    private Optional<Proposed> earlier(JointAccount account, Request request) {
        return Optional.ofNullable(request.key())
                .flatMap(key -> proposals.request(account, key))
                .map(known -> {
                    if (!known.hash().equals(request.hash())) {
                        throw new ProblemException(
                                WalletProblem.IDEMPOTENCY_KEY_REUSED,
                                "this Idempotency-Key belongs to another proposal: "
                                        + known.digest().toHex());
                    }
                    return new Proposed(known.digest(), true);
                });
    }
}
