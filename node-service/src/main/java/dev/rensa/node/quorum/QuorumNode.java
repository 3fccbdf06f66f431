package dev.rensa.node.quorum;

import dev.rensa.node.chain.Chain;
import dev.rensa.node.chain.ChainStorage;
import dev.rensa.node.chain.SignatureChecks;
import dev.rensa.node.mempool.Mempool;
import dev.rensa.node.peer.Message;
import dev.rensa.node.peer.NodeKey;
import dev.rensa.node.peer.PeerEvents;
import dev.rensa.node.peer.PeerLink;
import dev.rensa.node.peer.Timers;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.Statement;
import dev.rensa.protocol.quorum.Vote;
import dev.rensa.protocol.quorum.VoteKind;
import dev.rensa.protocol.verdict.Rejection;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * Runs the consensus of a quorum network between the connections and the rest of a node. The rest sees only final blocks, and
 * treats them as mined ones. Writer thread only.
 */
public final class QuorumNode implements PeerEvents, ValidatorHost {

    /** Certificates that are kept for the headers which a peer sends next. */
    private static final int MAX_OFFERED = 4_096;

    /** How long to wait for a block after its votes arrive, before requesting it. */
    private static final long ARRIVAL_MILLIS = 150;

    /** Pause before a block is asked for again. */
    private static final long REQUEST_MILLIS = 500;

    private final Chain chain;
    private final VotingConsensus consensus;
    private final Mempool mempool;
    private final ProposalRules blocks;
    private final PeerEvents node;
    private final Consumer<Block> finalBlocks;
    private final PublicKey rewards;
    private final LongSupplier monotonicMillis;
    private final Timers timers;
    private final long tickMillis;
    private final Proposals proposals;
    private final OwnVotes own;
    private final Validator validator;

    private final Map<PeerLink, CertifiedLink> links = new LinkedHashMap<>();
    private final Map<NodeKey, Map<BlockHash, Certificate>> offered = new HashMap<>();
    private final Map<BlockHash, Long> requested = new HashMap<>();
    private final Ballot ballot;
    private final Evidence evidence;
    private final StallDetector stalls = new StallDetector();
    private volatile ConsensusRole standing;

    /**
     * This node's identity.
     *
     * @param key this node's key, which may be a validator's
     * @param signer signs with that key
     * @param rewards account that receives subsidy and fees
     */
    public record Self(PublicKey key, Function<Statement, Vote> signer, PublicKey rewards) {}

    /**
     * Clocks.
     *
     * @param clock wall-clock time
     * @param monotonicMillis a clock that never goes back
     */
    public record Time(InstantSource clock, LongSupplier monotonicMillis, Timers timers) {}

    /**
     * Creates the consensus of one node.
     *
     * @param storage where this validator's votes are kept
     * @param node the rest of the node, which is notified of connections and messages
     * @param finalBlocks takes a final block and makes it the head
     */
    public QuorumNode(
            Chain chain,
            VotingConsensus consensus,
            ChainStorage storage,
            Mempool mempool,
            SignatureChecks checks,
            PeerEvents node,
            Consumer<Block> finalBlocks,
            Self self,
            Time time,
            RandomGenerator random,
            ValidatorEvents events) {
        this.chain = chain;
        this.consensus = consensus;
        this.mempool = mempool;
        this.blocks = new ProposalRules(chain, consensus, mempool, checks, time.clock(), time.timers());
        this.node = node;
        this.finalBlocks = finalBlocks;
        this.rewards = self.rewards();
        this.monotonicMillis = time.monotonicMillis();
        this.timers = time.timers();
        this.tickMillis = Math.clamp(chain.genesis().spacingMillis() / 20, 5, 50);
        this.proposals = new Proposals(mempool, random);
        this.ballot = new Ballot(storage);
        this.evidence = new Evidence(storage);
        this.own = new OwnVotes(storage);
        this.validator = new Validator(
                chain.networkHash(),
                chain.genesis(),
                self.key(),
                self.signer(),
                own,
                consensus.state(),
                this,
                new EvidenceKeeper(evidence, this::broadcast, events));
        this.standing = new ConsensusRole(false, false, 0, Optional.empty());
    }

    /** Starts participating in the consensus. Call it once. */
    public void start() {
        validator.start();
        own.block().filter(this::lacksBody).ifPresent(finalBlocks);
        tick();
    }

    /**
     * A crash can leave the header of a final block without its body. The only copies may then be those that
     * validators stored with their votes.
     */
    private boolean lacksBody(Block block) {
        return !chain.isImporting()
                && block.header().parent().equals(chain.head().hash())
                && chain.find(block.hash()).isPresent();
    }

    private void tick() {
        timers.after(tickMillis, this::tick);
        step();
        look();
    }

    private void look() {
        EpochState state = consensus.state();
        long present = links.keySet().stream().filter(this::isValidator).count() + (validator.isActive() ? 1 : 0);
        boolean isDue = !chain.isImporting() && hasWork();
        standing = new ConsensusRole(
                validator.isActive(),
                validator.isVoting(),
                validator.slot(),
                stalls.look(nowMillis(), height(), isDue, state.validators(), present));
    }

    private void step() {
        followChain();
        if (isCaughtUp()) {
            validator.step();
        }
    }

    /** Final blocks may also come from other nodes. */
    private void followChain() {
        if (isCaughtUp()) {
            validator.headMoved(consensus.state());
        }
    }

    private boolean isCaughtUp() {
        return !chain.isImporting()
                && chain.head().hash().equals(consensus.state().tip());
    }

    /** Votes to add a node to the validators or to remove it. */
    public void wish(PublicKey key, boolean shouldBeValidator) {
        ballot.set(key, shouldBeValidator);
    }

    /** Allows a validator to vote without its history. The operator confirms that it cannot contradict itself. */
    public void permitVoting() {
        validator.resume();
    }

    /** Suspends or resumes proposing and voting. Not voting never harms the ledger. */
    void beSilent(boolean shouldBeSilent) {
        validator.beSilent(shouldBeSilent);
    }

    /** A proposed block on top of the head. */
    Optional<Block> candidate(BlockHash hash) {
        return validator.candidate(hash);
    }

    /** The status shown to operators. From any thread. */
    public ConsensusRole standing() {
        return standing;
    }

    /** Validators that contradicted themselves. From any thread. */
    public List<Evidence.Pair> evidence() {
        return evidence.all();
    }

    @Override
    public void connected(PeerLink link) {
        CertifiedLink certified = new CertifiedLink(link, consensus);
        links.put(link, certified);
        node.connected(certified);
        if (isValidator(link)) {
            sendPosition(link, false);
        }
    }

    @Override
    public void disconnected(PeerLink link, Rejection rejection) {
        CertifiedLink certified = links.remove(link);
        offered.remove(link.key());
        proposals.disconnected(link.key());
        if (certified != null) {
            node.disconnected(certified, rejection);
        }
    }

    @Override
    public void received(PeerLink link, Message message) {
        CertifiedLink certified = links.get(link);
        if (certified == null) {
            return;
        }
        switch (message) {
            case Message.Consensus consensusMessage -> received(link, consensusMessage);
            case Message.CompactBlock compact
            when isProposal(link, compact) -> {
                // A validator may not know yet that it was removed.
                if (isValidator(link)) {
                    proposals.received(link, compact).ifPresent(validator::proposed);
                }
            }
            case Message.BlockTransactions answer
            when proposals.isExpected(link, answer.block()) ->
                proposals.received(link, answer).ifPresent(validator::proposed);
            case Message.GetBlockTransactions request
            when validator.candidate(request.block()).isPresent() ->
                link.send(Proposals.answer(
                        request, validator.candidate(request.block()).get()));
            default -> {
                consensus.offer(offered.getOrDefault(link.key(), Map.of()).values());
                node.received(certified, message);
            }
        }
        step();
    }

    /** A block without a certificate, which a validator proposes. */
    private boolean isProposal(PeerLink link, Message.CompactBlock compact) {
        BlockHash hash = compact.header().hash();
        return !offered.getOrDefault(link.key(), Map.of()).containsKey(hash)
                && chain.find(hash).isEmpty();
    }

    private void received(PeerLink link, Message.Consensus message) {
        QuorumMessage content;
        try {
            content = QuorumMessage.of(message);
        } catch (MalformedException e) {
            link.penalise(100, e.rejection());
            return;
        }
        switch (content) {
            case QuorumMessage.Votes(var votes) -> votes.forEach(validator::received);
            case QuorumMessage.Certificates(var certificates) -> received(link, certificates);
            case QuorumMessage.GetProposal(var block) ->
                validator.candidate(block).ifPresent(found -> link.send(proposals.compact(found, chain.head())));
            case QuorumMessage.Position position -> {
                validator.heard(link.key().key(), position);
                if (!position.isAnswer()) {
                    sendNewestCertificate(link, position);
                    validator.answerTo(link.key().key(), position).forEach(answer -> send(link, answer));
                    sendPosition(link, true);
                }
            }
        }
    }

    private void received(PeerLink link, List<Certificate> certificates) {
        Map<BlockHash, Certificate> known = offered.computeIfAbsent(link.key(), _ -> new LinkedHashMap<>());
        for (Certificate certificate : certificates) {
            if (certificate.statement().kind() == VoteKind.FINALIZE) {
                known.put(certificate.statement().block(), certificate);
            }
            if (known.size() > MAX_OFFERED) {
                known.remove(known.keySet().iterator().next());
            }
            validator.received(certificate);
        }
    }

    /** The peer may be waiting in a slot that this node has discarded, or have a body that this node lacks. */
    private void sendNewestCertificate(PeerLink link, QuorumMessage.Position position) {
        if (position.slot() <= consensus.state().tipSlot() || !isCaughtUp()) {
            consensus
                    .certificate(consensus.state().tip())
                    .ifPresent(certificate -> send(link, new QuorumMessage.Certificates(List.of(certificate))));
        }
    }

    private boolean isValidator(PeerLink link) {
        return consensus.state().validators().contains(link.key().key());
    }

    private void sendPosition(PeerLink link, boolean isAnswer) {
        if (!validator.isSilent()) {
            send(link, validator.position(isAnswer));
        }
    }

    private static void send(PeerLink link, QuorumMessage message) {
        link.send(message.toMessage());
    }

    @Override
    public long nowMillis() {
        return monotonicMillis.getAsLong();
    }

    @Override
    public long height() {
        return chain.head().height();
    }

    @Override
    public boolean isNewValidator() {
        return height() == 0 || consensus.epochs().ends().contains(new Epochs.End(height(), validator.self()));
    }

    @Override
    public boolean hasWork() {
        return mempool.view().pending() > 0 || isBallotOpen();
    }

    /** Whether this node's ballot is not on the chain yet. */
    private boolean isBallotOpen() {
        EpochState state = consensus.state();
        PublicKey wish = ballot.against(state.validators());
        return validator.isActive()
                && !wish.isZero()
                && !wish.equals(state.ballots().get(validator.self()));
    }

    @Override
    public Optional<Block> draft(long slot) {
        return blocks.draft(slot, rewards, ballot.against(consensus.state().validators()));
    }

    @Override
    public void judge(Block block, Consumer<Boolean> whenDone) {
        blocks.judge(block, whenDone);
    }

    @Override
    public void broadcast(QuorumMessage message) {
        Message encoded = message.toMessage();
        links.keySet().stream().filter(this::isValidator).forEach(link -> link.send(encoded));
    }

    @Override
    public void propose(Block block) {
        // Validators need the proof that the parent is final before they can validate the block.
        consensus
                .certificate(block.header().parent())
                .ifPresent(certificate -> broadcast(new QuorumMessage.Certificates(List.of(certificate))));
        Message.CompactBlock compact = proposals.compact(block, chain.head());
        links.keySet().stream().filter(this::isValidator).forEach(link -> link.send(compact));
    }

    @Override
    public void request(BlockHash block) {
        // Votes often arrive before the block.
        long now = nowMillis();
        Long askFrom = requested.putIfAbsent(block, now + ARRIVAL_MILLIS);
        if (askFrom == null || now < askFrom) {
            return;
        }
        requested.clear();
        requested.put(block, now + REQUEST_MILLIS);
        broadcast(new QuorumMessage.GetProposal(block));
    }

    @Override
    public void finalized(Block block, Certificate certificate) {
        consensus.offer(List.of(certificate));
        finalBlocks.accept(block);
        followChain();
    }
}
