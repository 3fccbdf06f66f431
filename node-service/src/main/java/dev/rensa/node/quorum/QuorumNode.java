package dev.rensa.node.quorum;

import dev.rensa.node.chain.Chain;
import dev.rensa.node.chain.block.BlockEntry;
import dev.rensa.node.chain.block.BlockState;
import dev.rensa.node.chain.block.SignatureChecks;
import dev.rensa.node.chain.storage.ChainStorage;
import dev.rensa.node.gossip.TransactionRelay;
import dev.rensa.node.mempool.Mempool;
import dev.rensa.node.peer.link.PeerEvents;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.link.Timers;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.quorum.finality.EpochState;
import dev.rensa.node.quorum.finality.FinalityReader;
import dev.rensa.node.quorum.finality.VotingConsensus;
import dev.rensa.node.quorum.rules.ArmingOrder;
import dev.rensa.node.quorum.rules.RulesStatus;
import dev.rensa.node.quorum.rules.RulesSwitch;
import dev.rensa.node.quorum.time.ClockComparison;
import dev.rensa.node.quorum.time.Clocks;
import dev.rensa.node.quorum.time.TimeRules;
import dev.rensa.protocol.api.standstill.StandstillView;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Signature;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.Validators;
import dev.rensa.protocol.quorum.Vote;
import dev.rensa.protocol.quorum.VoteKind;
import dev.rensa.protocol.quorum.VoteStatement;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * Runs the consensus of a quorum network between the connections and the rest of a node. The rest sees only final blocks, and
 * treats them as mined ones. Writer thread only.
 *
 * <p>Example: the vote arrives that makes a block final.
 *
 * <ol>
 *   <li>{@link QuorumRouter} gives the message to {@link ConsensusInbox}, which lets the {@link Validator} count it.
 *   <li>{@link #step} runs the validator, provided that the chain has the block of its newest final header.
 *   <li>The validator calls {@link #finalized}. The chain checks the header against the certificate, and stores the
 *       block with one write.
 *   <li>{@link #followChain} moves the validator to the new head. It does the same after a download from a peer.
 * </ol>
 */
public final class QuorumNode implements PeerEvents, ValidatorHost {

    /** How often timeouts and clocks are checked. Blocks do not wait for it. */
    private static final long TICK_MILLIS = 50;

    private final Chain chain;
    private final VotingConsensus consensus;
    private final Mempool mempool;
    private final TimeRules timeRules;
    private final ProposalRules proposalRules;
    private final PeerEvents nodeEvents;
    private final TransactionRelay relay;
    private final Detours detours;
    private final Consumer<Block> onFinalBlock;
    private final Self self;
    private final LongSupplier monotonicMillis;
    private final Timers timers;
    private final Pacemaker pacemaker;
    private final Proposals proposals;
    private final OwnVotes ownVotes;
    private final Validator validator;

    private final QuorumPeers peers;
    private final ConsensusInbox inbox;
    private final Ballot ballot;
    private final Evidence evidence;
    private final OperatorQuestions operatorQuestions;
    private final StallDetector stallDetector;
    private final RestoreWatch restoreWatch;
    private final QuorumRouter router;
    private final RulesSwitch rulesSwitch;
    private final Optional<LabClock> labClock;
    private volatile ConsensusRole role;
    private volatile List<PublicKey> heardThroughOthers = List.of();

    /**
     * This node's identity and settings.
     *
     * @param key this node's key, which may be a validator's
     * @param signer signs with that key
     * @param hashSigner signs a hash with that key
     * @param rewards account that receives subsidy and fees
     * @param armedRules {@code rensa.arm-rules}, or 0
     * @param hasLab whether the ledger clock may be moved
     */
    public record Self(
            PublicKey key,
            Function<VoteStatement, Vote> signer,
            Function<byte[], Signature> hashSigner,
            PublicKey rewards,
            int armedRules,
            boolean hasLab) {}

    /**
     * Creates the consensus of one node.
     *
     * @param storage where this validator's votes are kept
     * @param nodeEvents the rest of the node, which is notified of connections and messages
     * @param onFinalBlock takes a final block and makes it the head
     */
    public QuorumNode(
            Chain chain,
            VotingConsensus consensus,
            ChainStorage storage,
            Mempool mempool,
            SignatureChecks checks,
            PeerEvents nodeEvents,
            TransactionRelay relay,
            Consumer<Block> onFinalBlock,
            Self self,
            Clocks clocks,
            RandomGenerator random,
            ValidatorEvents events) {
        this.chain = chain;
        this.consensus = consensus;
        this.mempool = mempool;
        this.peers = new QuorumPeers(chain, consensus);
        SwitchHost host = new SwitchHost(self, consensus, peers, clocks.monotonicMillis());
        this.rulesSwitch = new RulesSwitch(chain, clocks.clock(), new ArmingOrder(storage, self.armedRules()), host);
        this.labClock =
                self.hasLab() ? Optional.of(new LabClock(chain, storage, clocks.clock(), peers)) : Optional.empty();
        this.timeRules = new TimeRules(chain, storage, clocks);
        this.proposalRules = new ProposalRules(chain, consensus, mempool, checks, clocks, rulesSwitch, timeRules);
        this.nodeEvents = nodeEvents;
        this.relay = relay;
        this.detours = new Detours(self.key(), peers, relay);
        relay.pushAmong(() -> consensus.state().validators().keys(), self.key());
        this.onFinalBlock = onFinalBlock;
        this.self = self;

        this.monotonicMillis = clocks.monotonicMillis();
        this.timers = clocks.timers();
        this.ballot = new Ballot(storage);
        this.evidence = new Evidence(storage);
        this.ownVotes = new OwnVotes(storage, self.key(), consensus.state());
        this.validator = new Validator(
                chain.networkHash(),
                chain.genesis(),
                self.key(),
                self.signer(),
                ownVotes,
                consensus.state(),
                this,
                new EvidenceKeeper(evidence, this::broadcast, events));
        this.pacemaker = new Pacemaker(timers, validator::millisUntilNewBlock, this::hasWork, this::step);
        this.proposals =
                new Proposals(relay::visitWaiting, relay.rebuilds(), random, this::rebuilt, pacemaker::blockArrived);
        this.inbox = new ConsensusInbox(chain, consensus, validator, proposals, rulesSwitch, labClock, random, detours);
        this.operatorQuestions =
                new OperatorQuestions(self.key(), validator, chain, consensus, peers, timeRules, nowMillis());
        this.stallDetector =
                new StallDetector(self.key(), validator, chain, timeRules, clocks.clock(), operatorQuestions);
        this.restoreWatch = new RestoreWatch(chain, consensus);
        this.router = new QuorumRouter(
                chain, consensus, peers, validator.candidates(), proposals, inbox, restoreWatch, nodeEvents);
        this.role = new ConsensusRole(false, false, false, 0, Optional.empty());
    }

    /**
     * Records that this node's key has never voted on this network, so that it need not wait for the others. Call it
     * before {@link #start}. It has no effect on a storage with a history.
     */
    public void markFirstStart() {
        ownVotes.markFirstStart();
    }

    /** Whether a quorum without a history may begin at block 0, or not even all may. Call it before {@link #start}. */
    public void expectNewNetwork(boolean isNew) {
        validator.permit().expectNewNetwork(isNew);
    }

    /** Records that this node once had blocks of this network. It overrides {@link #expectNewNetwork}. */
    public void markLedgerSeen() {
        validator.permit().markLedgerSeen();
    }

    /** Starts participating in the consensus. Call it once. */
    public void start() {
        validator.start(chain.bestHeader().height());
        tick();
    }

    private void tick() {
        timers.after(TICK_MILLIS, this::tick);
        rulesSwitch.tick();
        labClock.ifPresent(lab -> lab.tick(
                nowMillis(),
                ClockComparison.of(peers.validators(), consensus.state().validators())
                        .isConfirmed()));
        step();
        inbox.askQuietValidators(peers, nowMillis());
        peers.sendPostponedTips(nowMillis());
        updateRole();
    }

    private void updateRole() {
        Validators validators = consensus.state().validators();
        List<PeerLink> others = peers.reachedValidators();
        detours.update(validators, others);
        heardThroughOthers = detours.behindOthers().filter(validator::hears).toList();
        Optional<StandstillView> stall =
                stallDetector.look(nowMillis(), hasWork(), validators, others, heardThroughOthers.size());
        role = new ConsensusRole(
                validator.isActive(),
                validator.isVoting() && !restoreWatch.isAbandoned() && !chain.needsNewerRules(),
                restoreWatch.isAbandoned(),
                validator.slots().current(),
                RulesStatus.outdated(chain).or(restoreWatch::problem).or(() -> stall));
    }

    private void step() {
        if (!isCaughtUp()) {
            proposals.suspend();
            validator.candidates().blocks().stream().filter(this::lacksBody).forEach(onFinalBlock);
        }
        followChain();
        if (isCaughtUp() && !restoreWatch.isAbandoned()) {
            pacemaker.around(validator::step);
        }
    }

    /** What the mempool and the chain must notify of their changes. */
    public Pacemaker pacemaker() {
        return pacemaker;
    }

    /** After a crash, the only bodies of a final header may be those that validators have kept with their votes. */
    private boolean lacksBody(Block block) {
        return !chain.isImporting()
                && block.header().parent().equals(chain.head().hash())
                && chain.find(block.hash()).map(BlockEntry::state).equals(Optional.of(BlockState.HEADER_ONLY));
    }

    /** Final blocks may also come from other nodes. */
    private void followChain() {
        if (isCaughtUp()) {
            validator.headMoved(consensus.state());
            ballot.spend(consensus.state().validators());
        }
    }

    private boolean isCaughtUp() {
        return !chain.isImporting()
                && !chain.needsNewerRules()
                && chain.head().hash().equals(consensus.state().tip());
    }

    /** Votes to add a node to the validators or to remove it. Returns the reason if the vote is refused. */
    public Optional<Rejection> castBallot(PublicKey key, boolean shouldBeValidator) {
        return ballot.cast(key, shouldBeValidator, consensus.state().validators());
    }

    /** Why such a change could stop the network, judged by this node's connections. */
    public Optional<Rejection> riskOf(PublicKey key, boolean shouldBeValidator) {
        return Ballot.riskOf(
                key,
                shouldBeValidator,
                consensus.state().validators(),
                any -> any.equals(self.key()) || peers.isConnected(any),
                new FinalityReader(chain, consensus).newcomerWithoutVotes());
    }

    /** The switch to the next rules. */
    public RulesSwitch rules() {
        return rulesSwitch;
    }

    /** Empty without a lab. */
    public Optional<LabClock> labClock() {
        return labClock;
    }

    /** Allows a validator to vote without its history. The operator confirms that it cannot contradict itself. */
    public void permitVoting() {
        validator.resume();
    }

    /** Confirms the question of the present standstill. Returns the reason if the operator has seen another one. */
    public Optional<Rejection> confirm(String situation) {
        updateRole();
        Optional<StandstillView> present = role.standstill();
        if (present.isEmpty() || !operatorQuestions.confirm(present.get(), situation)) {
            return Optional.of(new Rejection(
                    RejectionReason.SITUATION_CHANGED,
                    "this validator is not in the situation that was confirmed: read its standstill again"));
        }
        updateRole();
        return Optional.empty();
    }

    /** Suspends or resumes proposing and voting. Not voting never harms the ledger. */
    void beSilent(boolean shouldBeSilent) {
        validator.beSilent(shouldBeSilent);
    }

    /** A proposed block on top of the head. */
    Optional<Block> candidate(BlockHash hash) {
        return validator.candidates().find(hash).map(candidate -> candidate.block);
    }

    /** The status shown to operators. From any thread. */
    public ConsensusRole role() {
        return role;
    }

    /** The validators whose votes reach this validator only through others. From any thread. */
    public List<PublicKey> heardThroughOthers() {
        return heardThroughOthers;
    }

    /** Validators that contradicted themselves. From any thread. */
    public List<Evidence.Pair> evidence() {
        return evidence.all();
    }

    @Override
    public void connected(PeerLink link) {
        nodeEvents.connected(peers.add(link).certified());
        if (peers.isValidator(link)) {
            inbox.sendPosition(link, false);
        }
        inbox.sendSignals(link);
    }

    @Override
    public void disconnected(PeerLink link, Rejection rejection) {
        proposals.disconnected(link);
        detours.disconnected(link);
        peers.remove(link).ifPresent(peer -> nodeEvents.disconnected(peer.certified(), rejection));
        if (!peers.isConnected(link.key().key())) {
            validator.lost(link.key().key());
        }
    }

    @Override
    public void received(PeerLink link, Message message) {
        QuorumPeer peer = peers.find(link);
        if (peer != null && router.received(link, peer, message, nowMillis())) {
            step();
        }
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
    public boolean isBeforeTrustedBlock() {
        return height() < chain.trustedHeight();
    }

    @Override
    public boolean isNewValidator() {
        return consensus.isNewValidatorAt(height(), chain.head().hash(), self.key());
    }

    @Override
    public boolean isHeadFresh() {
        return timeRules.isHeadFresh();
    }

    @Override
    public boolean isBeforeOpeningSlot() {
        return consensus.opensAfter(height(), chain.head().hash());
    }

    @Override
    public Optional<BlockHeader> newestHeaderOf(long epoch) {
        long height = consensus.epochs().endOf(epoch).orElse(chain.bestHeader().height());
        return chain.bestAt(height).map(BlockEntry::header);
    }

    @Override
    public boolean hasWork() {
        return mempool.view().pending() > 0
                || isBallotOpen()
                || operatorQuestions.wantsBlock()
                || rulesSwitch.isDue()
                || labClock.filter(LabClock::isBlockDue).isPresent();
    }

    /** Whether this node's ballot, or its withdrawal, is not on the chain yet. */
    private boolean isBallotOpen() {
        EpochState state = consensus.state();
        PublicKey named = ballot.against(state.validators());
        return validator.isActive() && !named.equals(state.ballots().getOrDefault(self.key(), PublicKey.ZERO));
    }

    @Override
    public Optional<Block> draft(long slot) {
        return isBallotOpen() && ballot.passes(slot, proposalRules.lacksBallot())
                ? Optional.empty()
                : proposalRules.draft(
                        slot, self.rewards(), ballot.against(consensus.state().validators()));
    }

    @Override
    public void judge(Block block, Consumer<Optional<Rejection>> whenDone) {
        // The next step must not run inside the present one.
        proposalRules.judge(block, whenDone.andThen(_ -> timers.after(0, this::step)));
    }

    @Override
    public boolean isInTime(BlockHeader header) {
        return proposalRules.isInTime(header);
    }

    @Override
    public void blame(PublicKey leader, Rejection rejection) {
        peers.ban(leader, rejection);
    }

    @Override
    public void broadcast(QuorumMessage message) {
        peers.sendToValidators(message.toMessage());
    }

    @Override
    public void repeat(List<Vote> votes) {
        detours.repeat(votes);
    }

    @Override
    public List<PublicKey> relays() {
        return detours.relays();
    }

    @Override
    public void propose(Block block) {
        sendProposal(block, peers.validators());
    }

    /** P-31: the block of the present leader goes on to the validators that have no link to that leader. */
    private void rebuilt(Block block, PublicKey sender) {
        validator.proposed(block, sender);
        PublicKey leader =
                consensus.state().validators().leader(validator.slots().current());
        List<PeerLink> needing = detours.needing(leader, sender);
        if (!needing.isEmpty()) {
            sendProposal(
                    block,
                    needing.stream().filter(link -> inbox.canRead(link, block)).toList());
        }
    }

    private void sendProposal(Block block, List<PeerLink> links) {
        relay.flushToValidators();
        // Validators need the proof that the parent is final before they can validate the block.
        BlockHeader parent = chain.head().header();
        Optional<Certificate> proof = consensus.certificate(block.header().parent());
        Message compact = proposals.compact(block, chain.head());
        for (PeerLink link : links) {
            proof.ifPresent(certificate -> peers.prove(link, parent, certificate));
            link.send(compact);
        }
    }

    @Override
    public void fetch(List<BlockHash> missing) {
        proposals.fetch(missing, chain.head().hash(), nowMillis(), this::broadcast);
    }

    @Override
    public void finalized(Block block, Certificate certificate) {
        long slot = certificate.statement().slot();
        // Without this validator's vote, the others may lack a quorum.
        Optional<QuorumMessage> proof = ownVotes.has(slot, VoteKind.FINALIZE)
                ? Optional.empty()
                : Optional.of(new QuorumMessage.Certificates(List.of(certificate)));
        peers.postponeTip(block.hash(), validator.slots().at(slot), proof);
        consensus.offerCounted(certificate);
        onFinalBlock.accept(block);
        followChain();
    }
}
