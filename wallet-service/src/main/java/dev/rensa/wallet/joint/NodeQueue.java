package dev.rensa.wallet.joint;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.api.joint.ProposalsView;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.joint.JointPolicy;
import dev.rensa.protocol.joint.PolicyRevision;
import dev.rensa.protocol.state.ChangedPolicy;
import dev.rensa.protocol.state.PolicyKey;
import dev.rensa.protocol.transaction.JointProposal;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.Node;
import dev.rensa.wallet.node.Nodes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * One node's answer about a joint account. Its proposals are well-formed and belong to the account, but their
 * signatures are not verified.
 *
 * @param changedPolicy null while the account has its first policy
 */
record NodeQueue(
        long height,
        long balance,
        long nextNonce,
        @Nullable PolicyRevision changedPolicy,
        List<JointProposal> proposals) {

    /** More than a node keeps for 10 signers. */
    private static final int MAX_PROPOSALS = 1_000;

    /** No account sends so many transactions, and sums with it cannot overflow. */
    private static final long MAX_NONCE = 1L << 60;

    private static final Logger LOG = Logger.getLogger(NodeQueue.class);

    /**
     * Asks a node that has a queue. A failure here excludes no node from payments.
     *
     * @param known the policy that the wallet has accepted for the unused account, if any
     * @param turn how many of the best nodes are asked last
     * @throws NodeUnavailableException if no node answers
     */
    static NodeQueue read(Nodes nodes, PublicKey account, @Nullable PolicyRevision known, int turn) {
        Network network = nodes.requireNetwork();
        String address = new Address(network.addressPrefix(), account).toString();
        Optional<Node> withoutQueue = Optional.empty();
        List<Node> inTurn = new ArrayList<>(nodes.usable());
        Collections.rotate(inTurn, -turn);
        for (Node node : inTurn) {
            try {
                Optional<ProposalsView> answer = node.proposals(address);
                if (answer.isPresent()) {
                    return of(answer.get(), account, network).withProvenStart(node, account, known);
                }
                withoutQueue = withoutQueue.or(() -> Optional.of(node));
            } catch (NodeUnavailableException e) {
                LOG.debugf("node %s gives no proposals: %s", node.url(), e.getMessage());
            }
        }
        // A node of release 0.8 knows no rules under which a policy changes.
        AccountView view = withoutQueue
                .orElseThrow(() -> new NodeUnavailableException("no node answers for the joint account " + address))
                .account(address);
        return checked(new NodeQueue(view.height(), view.balance(), view.nextNonce(), null, List.of()));
    }

    private static NodeQueue of(ProposalsView view, PublicKey account, Network network) {
        ProposalsView.ChangedPolicyView changed = view.changedPolicy();
        PolicyRevision policy = changed == null
                ? null
                : decoded(changed::toRevision)
                        .filter(it -> it.number() > 0 && it.number() < MAX_NONCE)
                        .orElseThrow(() -> new NodeUnavailableException("a node has sent an invalid policy"));
        List<JointProposal> proposals = Stream.ofNullable(view.proposals())
                .flatMap(List::stream)
                .limit(MAX_PROPOSALS)
                .flatMap(entry -> decoded(() -> entry.toProposal()).stream())
                .filter(it -> it.draft().sender().equals(account)
                        && it.draft().blank().networkId() == Genesis.networkId(network.hash()))
                .toList();
        return checked(new NodeQueue(view.height(), view.balance(), view.nextNonce(), policy, proposals));
    }

    /** Only the genesis can have changed the policy of an account without transactions. The node proves the genesis. */
    private NodeQueue withProvenStart(Node node, PublicKey account, @Nullable PolicyRevision known) {
        if (nextNonce == 0
                && changedPolicy != null
                && !changedPolicy.equals(known)
                && !node.genesis().assetEntries().contains(new ChangedPolicy(new PolicyKey(account), changedPolicy))) {
            throw new NodeUnavailableException("a node has made up the signers of a joint account");
        }
        return this;
    }

    private static NodeQueue checked(NodeQueue queue) {
        if (queue.nextNonce < 0 || queue.nextNonce > MAX_NONCE || queue.balance < 0) {
            throw new NodeUnavailableException("a node has sent an invalid state of a joint account");
        }
        return queue;
    }

    /** Any field of a node's answer can be missing or malformed. */
    private static <T> Optional<T> decoded(Supplier<T> decoding) {
        try {
            return Optional.of(decoding.get());
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }

    /** The account's first policy, if a proposal has it. A draft is well-formed only if that is its sender's. */
    Optional<JointPolicy> firstPolicy() {
        return proposals.stream()
                .map(each -> each.draft().policy())
                .filter(PolicyRevision::isFirst)
                .map(PolicyRevision::policy)
                .findFirst();
    }

    /** The present policy by this answer; empty if that is the first one, and neither side knows it. */
    Optional<PolicyRevision> policy(@Nullable JointPolicy knownFirst) {
        return Optional.ofNullable(changedPolicy)
                .or(() -> Optional.ofNullable(knownFirst).or(this::firstPolicy).map(PolicyRevision::first));
    }

    JointAccount.Claim claimAbout(JointAccount account) {
        JointAccount.Claim before = account.claim();
        return new JointAccount.Claim(
                nextNonce,
                nextNonce == before.nextNonce() ? Math.min(height, before.height()) : height,
                balance,
                policy(account.firstPolicy()).orElse(before.policy()));
    }
}
