package dev.rensa.wallet.joint;

import dev.rensa.protocol.api.joint.ProposalView;
import dev.rensa.protocol.transaction.JointProposal;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.database.DatabaseException;
import dev.rensa.service.node.NodeRefusalException;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.service.progress.Progress;
import dev.rensa.service.progress.Task;
import dev.rensa.wallet.joint.StoredProposal.Refusal;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.Node;
import dev.rensa.wallet.node.Nodes;
import jakarta.inject.Singleton;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jboss.logging.Logger;

/**
 * Keeps the wallet's proposals and the nodes' queue alike. A round does this for each joint account:
 *
 * <ol>
 *   <li>It reads the queue, verifies the signatures that are new, and stores them.
 *   <li>It gives the nodes each stored proposal of which they lack a signature.
 *   <li>It submits the proposals of the account's next nonce that have enough signatures.
 * </ol>
 *
 * A later nonce is not submitted early, because members could not decline a transaction that waits at a node. Each step
 * can be repeated by any replica, and none needs the vault. Thread-safe.
 */
@Singleton
public final class QueueExchange {

    /** Calls for one account in one round. */
    private static final int MAX_SHARES = 16;

    /** Nodes whose queues are read before a payment is proposed. */
    private static final int MAX_ASKED = 4;

    /** These say that the nonce is used, or that another member has submitted with other signers. */
    private static final Set<String> NO_REFUSALS = Set.of(
            RejectionReason.ALREADY_KNOWN.code(),
            RejectionReason.NONCE_TOO_LOW.code(),
            RejectionReason.REPLACEMENT_FEE_TOO_LOW.code());

    private static final Logger LOG = Logger.getLogger(QueueExchange.class);

    private final JointAccountStore accounts;
    private final ProposalStore proposals;
    private final AccountEditor editor;
    private final Nodes nodes;
    private final Task task;

    /** The nodes are asked in turn, so one that lies or hides proposals delays them only until the next question. */
    private final Map<String, Integer> turns = new ConcurrentHashMap<>();

    public QueueExchange(
            JointAccountStore accounts, ProposalStore proposals, AccountEditor editor, Nodes nodes, Progress progress) {
        this.accounts = accounts;
        this.proposals = proposals;
        this.editor = editor;
        this.nodes = nodes;
        this.task = progress.task("proposals");
    }

    public void round() {
        task.run(() -> nodes.network().stream()
                .flatMap(network -> accounts.list(network.hash()).stream())
                .forEach(account -> {
                    try {
                        push(account, pull(account));
                    } catch (RuntimeException e) {
                        task.failed(e);
                    }
                }));
    }

    /** Passes on a person's step at once. The next round makes up for a failure. */
    void hurry(JointAccount account) {
        try {
            push(account, pull(account));
        } catch (NodeUnavailableException | DatabaseException e) {
            LOG.debug("a proposal waits for the next round", e);
        }
    }

    /** Reads the queues of several nodes, so that one cannot hide a proposal. */
    void pullFromSeveral(JointAccount account) {
        for (int left = Math.clamp(nodes.usable().size(), 1, MAX_ASKED); left > 0; left--) {
            var _ = pull(accounts.find(account.id()).orElse(account));
        }
    }

    /** Stores what a node has and the wallet lacks. */
    NodeQueue pull(JointAccount known) {
        NodeQueue queue = NodeQueue.read(
                nodes,
                known.key(),
                known.claim().nextNonce() == 0 ? known.claim().policy() : null,
                nextTurn(known));
        JointAccount.Claim claim = queue.claimAbout(known);
        if (!claim.equals(known.claim())) {
            accounts.save(known, claim);
        }
        if (!queue.proposals().isEmpty()) {
            accounts.find(known.id()).ifPresent(account -> store(account, queue));
        }
        return queue;
    }

    private int nextTurn(JointAccount account) {
        return turns.merge(account.id(), 1, Integer::sum) - 1;
    }

    private void store(JointAccount account, NodeQueue queue) {
        Network network = nodes.requireNetwork();
        AccountPosition position = AccountPosition.of(account, proposals);
        List<StoredProposal> open = proposals.open(account);
        List<JointProposal> news = queue.proposals().stream()
                .filter(offered -> position.admits(offered.draft()))
                .flatMap(offered -> newsIn(offered, open, network).stream())
                .filter(part -> part.isSignedFor(account.network()))
                .toList();
        if (!news.isEmpty()) {
            editor.run(account, edit -> {
                // A block or another replica may have come between.
                AccountPosition now = AccountPosition.of(edit.account(), proposals);
                for (JointProposal each : news) {
                    if (now.admits(each.draft())
                            && newsIn(each, proposals.open(account), network).isPresent()) {
                        edit.merge(each);
                    }
                }
            });
        }
    }

    /** The signatures that the wallet lacks and would store. A new proposal needs that of a present signer. */
    private static Optional<JointProposal> newsIn(JointProposal offered, List<StoredProposal> open, Network network) {
        return open.stream()
                .filter(stored -> stored.draft().equals(offered.draft()))
                .findFirst()
                .map(stored -> offered.without(stored.proposal()))
                .or(() -> Optional.of(offered).filter(_ -> AccountEdit.hasRoom(offered, open, network)))
                .filter(part -> !part.signatures().isEmpty());
    }

    private void push(JointAccount known, NodeQueue queue) {
        JointAccount account = accounts.find(known.id()).orElse(known);
        AccountPosition position = AccountPosition.of(account, proposals);
        List<StoredProposal> open = proposals.open(account);
        List<StoredProposal> live = open.stream()
                .filter(each -> position.admits(each.draft()) && !each.isLocal() && !each.yieldsToFormerWinner(open))
                // A proposal that nodes keep refusing must not take the turn of others.
                .sorted(Comparator.comparing(each -> each.refusal() != null))
                .toList();
        List<StoredProposal> due = due(live, position);
        int shares = 0;
        for (StoredProposal each : live) {
            Optional<Refusal> refusal = Optional.empty();
            if (each.nonce() >= queue.nextNonce() && isLackedBy(queue, each)) {
                if (shares++ >= MAX_SHARES && !due.contains(each)) {
                    continue;
                }
                refusal = share(each);
            }
            proposals.note(each, due.contains(each) ? submit(each) : refusal);
        }
    }

    /** The complete proposals of the next nonce. Once enough signers have declined, only their cancellation is due. */
    private static List<StoredProposal> due(List<StoredProposal> live, AccountPosition position) {
        List<StoredProposal> complete = live.stream()
                .filter(each -> each.nonce() == position.nextNonce()
                        && each.proposal().toTransaction().isPresent())
                .toList();
        List<StoredProposal> declines =
                complete.stream().filter(StoredProposal::isDecline).toList();
        return declines.isEmpty() ? complete : declines;
    }

    private static boolean isLackedBy(NodeQueue queue, StoredProposal stored) {
        return queue.proposals().stream()
                .noneMatch(queued -> queued.draft().equals(stored.draft())
                        && stored.proposal().without(queued).signatures().isEmpty());
    }

    private Optional<Refusal> share(StoredProposal stored) {
        ProposalView view = ProposalView.of(stored.proposal());
        return refusalOfAll(node -> {
            try {
                node.share(view);
                return Optional.empty();
            } catch (NodeRefusalException e) {
                return Optional.of(
                        e.problem().code().equals(RejectionReason.NOT_FOUND.code())
                                ? Refusal.of("no-queue", "the node is too old to pass proposals on: upgrade it")
                                : Refusal.of(e.problem().code(), e.problem().detail()));
            } catch (NodeUnavailableException e) {
                // A proxy may not know this route. That must not exclude its node from ordinary payments.
                return Optional.of(Refusal.of("no-queue", e.getMessage()));
            }
        });
    }

    /** The transaction that the ledger has lost comes back with its id. */
    private Optional<Refusal> submit(StoredProposal complete) {
        Transaction transaction = Optional.ofNullable(complete.mined())
                .or(complete.proposal()::toTransaction)
                .orElseThrow();
        return refusalOfAll(node -> node.submit(List.of(transaction)).rejections().stream()
                .findFirst()
                .map(rejected -> Refusal.of(rejected.code(), rejected.detail())));
    }

    /** Calls several nodes, and returns the first one's refusal unless one of them has agreed. */
    private Optional<Refusal> refusalOfAll(Function<Node, Optional<Refusal>> call) {
        List<Optional<Refusal>> answers =
                nodes.callSeveral(node -> call.apply(node).filter(it -> !NO_REFUSALS.contains(it.code())));
        if (answers.isEmpty()) {
            throw new NodeUnavailableException("no node takes a proposal: " + nodes.reasons());
        }
        return answers.contains(Optional.<Refusal>empty()) ? Optional.empty() : answers.getFirst();
    }
}
