package dev.rensa.node.joint;

import dev.rensa.node.chain.ChainView;
import dev.rensa.node.chain.block.ChainChange;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.JointProposal;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps and relays the open proposals of joint accounts. For example, the bank proposes a payment from a treasury:
 *
 * <ol>
 *   <li>Its wallet service offers the draft with the bank's signature. The node checks it, and sends it to its peers.
 *   <li>The hotel's wallet service reads it from its own node, and later offers it with the hotel's signature.
 *   <li>Each node adds the new signature to its copy, and sends that on.
 *   <li>A wallet service submits the transaction. Its block uses the nonce, and each node forgets the proposal.
 * </ol>
 *
 * <p>Thread-safe. Signatures are verified outside the lock, so clients do not delay the writer thread.
 */
public final class ProposalQueue {

    static final long LIFETIME_MILLIS = Duration.ofDays(7).toMillis();

    private static final Rejection FORGED =
            new Rejection(RejectionReason.INVALID_SIGNATURE, "a signature of the proposal is wrong");

    /** The answer to an offer. */
    public sealed interface Outcome {

        /** The queue has the proposal, with these signatures. */
        record Kept(JointProposal proposal) implements Outcome {}

        record Refused(Rejection rejection) implements Outcome {}
    }

    private final ChainView chain;
    private final InstantSource clock;
    private final ProposalChecks checks;
    private final ProposalPool pool;
    private final Map<NodeKey, ProposalOutbox> outboxes = new LinkedHashMap<>();

    public ProposalQueue(ChainView chain, InstantSource clock) {
        this.chain = chain;
        this.clock = clock;
        this.checks = new ProposalChecks(chain);
        this.pool = new ProposalPool(chain, entry -> outboxes.values().forEach(outbox -> outbox.remove(entry)));
    }

    /** The open proposals of an account by nonce, and then the oldest first. */
    public synchronized List<JointProposal> of(PublicKey account) {
        return pool.of(account).stream().map(Queued::proposal).toList();
    }

    /** The same for a client of this node. The account then has some room of its own for a while. */
    public synchronized List<JointProposal> follow(PublicKey account) {
        pool.follow(account, clock.millis());
        return of(account);
    }

    /** Takes a client's proposal, or further signatures of a known one. */
    public Outcome offer(JointProposal proposal) {
        return offer(proposal, null);
    }

    /** Takes a peer's. Any refusal but that of a signature may be due to a block that only one of the two has. */
    public void received(PeerLink link, JointProposal proposal) {
        if (offer(proposal, link.key()) instanceof Outcome.Refused(Rejection why)
                && why.reason() == RejectionReason.INVALID_SIGNATURE) {
            link.penalise(100, why);
        }
    }

    private Outcome offer(JointProposal offered, @Nullable NodeKey from) {
        Hash digest = offered.draft().digest(chain.networkHash());
        JointProposal known = find(digest)
                .filter(it -> it.draft().equals(offered.draft()))
                .orElseGet(() -> JointProposal.unsigned(offered.draft()));
        JointProposal all = known.with(offered.signatures());
        Optional<Rejection> refusal = checks.check(all)
                .or(() -> offered.without(known).isSignedFor(chain.networkHash())
                        ? Optional.empty()
                        : Optional.of(FORGED));
        return refusal.<Outcome>map(Outcome.Refused::new).orElseGet(() -> keep(all, digest, from));
    }

    private synchronized Optional<JointProposal> find(Hash digest) {
        return pool.find(digest).map(Queued::proposal);
    }

    private synchronized Outcome keep(JointProposal verified, Hash digest, @Nullable NodeKey from) {
        boolean isNew = pool.find(digest).isEmpty();
        // A block may have arrived since the first check.
        Optional<Rejection> refusal = checks.checkOpen(verified.draft())
                .or(() -> isNew ? pool.add(verified, digest, clock.millis()) : Optional.empty());
        if (refusal.isPresent()) {
            return new Outcome.Refused(refusal.get());
        }
        Queued entry = pool.find(digest).orElseThrow();
        if (isNew || entry.merge(verified, clock.millis())) {
            outboxes.forEach((peer, outbox) -> {
                if (!peer.equals(from)) {
                    outbox.send(entry);
                }
            });
        }
        return new Outcome.Kept(entry.proposal());
    }

    /** P-33: a peer of an earlier release would close the connection at the first proposal. */
    public synchronized void connected(PeerLink link) {
        if (link.info().knownRules() >= RulesVersion.POLICY_CHANGES) {
            ProposalOutbox outbox = new ProposalOutbox(link);
            pool.all().stream().filter(this::isYoung).forEach(outbox::sendLater);
            outboxes.put(link.key(), outbox);
            outbox.tick();
        }
    }

    public synchronized void disconnected(NodeKey peer) {
        outboxes.remove(peer);
    }

    /** Forgets the proposals whose nonce is used or whose policy is replaced. */
    public synchronized void chainChanged(ChainChange change) {
        if (!pool.all().isEmpty()) {
            change.connected().stream()
                    .flatMap(block -> block.transactions().stream())
                    .map(Transaction::sender)
                    .filter(pool::has)
                    .distinct()
                    .toList()
                    .forEach(this::checkAgain);
        }
    }

    /** The same after a snapshot has replaced all accounts. */
    public synchronized void baseInstalled() {
        pool.accounts().forEach(this::checkAgain);
    }

    private void checkAgain(PublicKey account) {
        pool.of(account).stream()
                .filter(entry -> checks.checkOpen(entry.draft()).isPresent())
                .forEach(pool::remove);
        pool.rankAgain(account);
    }

    /** Drops old proposals, and sends the others again from time to time. Call it every two seconds. */
    public synchronized void tick() {
        long now = clock.millis();
        for (Queued entry : List.copyOf(pool.all())) {
            if (now - entry.arrivedMillis >= LIFETIME_MILLIS) {
                pool.remove(entry);
            } else if (isYoung(entry) && entry.takeRepetition(now)) {
                outboxes.values().forEach(outbox -> outbox.sendLater(entry));
            }
        }
        pool.forgetFollowers(now);
        outboxes.values().forEach(ProposalOutbox::tick);
    }

    /** Older ones are not repeated, because two nodes would otherwise give an expired one back to each other. */
    private boolean isYoung(Queued entry) {
        return clock.millis() - entry.arrivedMillis < LIFETIME_MILLIS / 2;
    }
}
