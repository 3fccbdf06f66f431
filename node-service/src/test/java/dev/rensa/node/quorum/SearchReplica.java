package dev.rensa.node.quorum;

import dev.rensa.node.chain.AdjustedClock;
import dev.rensa.node.chain.storage.InMemoryStorage;
import dev.rensa.node.quorum.SearchLedger.Head;
import dev.rensa.node.quorum.SearchLedger.Link;
import dev.rensa.node.quorum.SearchLedger.Statement;
import dev.rensa.node.quorum.SearchScene.Option;
import dev.rensa.node.quorum.time.TimeRules;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.Vote;
import dev.rensa.protocol.quorum.VoteKind;
import dev.rensa.protocol.quorum.VoteStatement;
import dev.rensa.protocol.verdict.Rejection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The product's {@link Validator} on a store in memory, as the search steps it. Every block is valid and available,
 * there is always work, and no leader counts as absent. So time decides nothing but what an input asks for.
 */
final class SearchReplica implements ValidatorHost {

    /** Longer than a leader waits before it proposes, and shorter than any timeout. */
    private static final long LEADER_MILLIS = 600;

    /** Longer than any timeout, and than any wait for answers. */
    private static final long TIMEOUT_MILLIS = 200_000;

    /**
     * The search takes two replicas with equal views for one. A new field of the voting classes may belong here, and
     * {@link SearchStates#compareWays} looks for one that is missing.
     *
     * @param answer what it would answer to a position
     * @param storedCertificates those that a restart would find
     * @param storedHistory what a restart would read
     * @param hasWaitedAsLeader whether it would now propose an undecided block again without a further input
     */
    record View(
            Head head,
            long slot,
            QuorumMessage.Position answer,
            Bits certificates,
            Bits storedCertificates,
            Bits votes,
            Optional<BlockHash> proposal,
            VoteHistory history,
            VoteHistory storedHistory,
            boolean isGranted,
            boolean isAsking,
            boolean isVoting,
            boolean hasWaitedAsLeader) {}

    private final SearchScene scene;
    private final SearchLedger ledger;
    private final PublicKey self;
    private final boolean hasLostVolume;
    private final InMemoryStorage storage = new InMemoryStorage();
    private Head head;
    private OwnVotes own;
    private Validator validator;
    private long now;
    private List<Object> slot = List.of();
    private long slotSinceMillis;
    private Optional<Link> draft = Optional.empty();
    private Bits sent = Bits.NONE;

    SearchReplica(SearchScene scene, SearchLedger ledger, int key, boolean hasLostVolume) {
        this.scene = scene;
        this.ledger = ledger;
        this.self = ledger.keys.get(key);
        this.hasLostVolume = hasLostVolume;
        this.head = ledger.base;
        if (!hasLostVolume) {
            new OwnVotes(storage, self, head.state()).markFirstStart();
        }
        take(new SearchInput.Restart());
    }

    /** Lets something happen, and the validator act on it. */
    void take(SearchInput input) {
        switch (input) {
            case SearchInput.Timeout _ -> now += TIMEOUT_MILLIS;
            case SearchInput.Restart _ -> start();
            case SearchInput.Deliver(var statement) -> validator.received(statement.certificate);
            case SearchInput.Download(var finality) -> moveHead(finality);
            case SearchInput.Propose(var proposal) -> propose(proposal);
            case SearchInput.Answers(var senders, var position) -> {
                senders.forEach(key -> validator.heard(ledger.keys.get(key), position.orElse(ownPosition(true))));
                step();
                now += validator.permit().isGranted() ? 0 : TIMEOUT_MILLIS;
            }
        }
        step();
        draft = Optional.empty();
        // A validator with all its votes needs answers, but not what they say.
        if (isAsking() && validator.permit().hasAllVotes()) {
            ledger.keys.forEach(key -> validator.heard(key, ownPosition(true)));
            step();
        }
    }

    private void start() {
        own = new OwnVotes(storage, self, head.state());
        validator = new Validator(
                SearchLedger.NETWORK,
                ledger.genesis,
                self,
                statement -> SearchLedger.vote(statement, self),
                own,
                head.state(),
                this,
                ValidatorEvents.NONE);
        if (scene.has(Option.NEW_NETWORK)) {
            validator.permit().expectNewNetwork(true);
        }
        validator.start(height());
    }

    private void propose(Statement proposal) {
        PublicKey leader = proposal.validators.leader(proposal.slot);
        if (leader.equals(self)) {
            now += LEADER_MILLIS;
            draft = Optional.of(proposal.block);
        } else {
            validator.received(List.of(proposal.voteOf(leader)), _ -> {});
        }
    }

    private void step() {
        QuorumMessage.Position present = ownPosition(false);
        ledger.keys.forEach(key -> validator.heard(key, present));
        validator.step();
        List<Object> reached = List.of(validator, head, validator.slots().current());
        if (!reached.equals(slot)) {
            slot = reached;
            slotSinceMillis = now;
        }
    }

    private QuorumMessage.Position ownPosition(boolean isAnswer) {
        return new QuorumMessage.Position(height(), validator.slots().current(), isAnswer);
    }

    private boolean isAsking() {
        return validator.permit().isAsking(head.state().validators());
    }

    private void moveHead(Statement finality) {
        head = ledger.after(head, finality).orElse(head);
        validator.headMoved(head.state());
    }

    /** The statements that it has voted for since the last call. */
    Bits takeSent() {
        Bits taken = sent;
        sent = Bits.NONE;
        return taken;
    }

    View view() {
        Slots slots = validator.slots();
        List<Certificate> stored = own.certificates();
        Bits votes = Bits.NONE;
        for (Vote vote : own.all()) {
            if (!isSpent(vote.statement(), stored)) {
                votes = votes.with(ledger.statement(vote.statement()).id);
            }
        }
        return new View(
                head,
                slots.current(),
                validator.position(true),
                openOf(slots.certificatesFrom(slots.finalSlot() + 1)),
                openOf(stored),
                votes,
                slots.proposal(),
                own.history(),
                new OwnVotes(storage, self, head.state()).history(),
                validator.permit().isGranted(),
                isAsking(),
                validator.isVoting(),
                now > slotSinceMillis
                        && head.state().validators().leader(slots.current()).equals(self)
                        && !own.has(slots.current(), VoteKind.NOTARIZE));
    }

    /** A vote to notarize decides nothing once its slot has ended, and no restart can lead back there. */
    private static boolean isSpent(VoteStatement vote, List<Certificate> stored) {
        return vote.kind() == VoteKind.NOTARIZE
                && stored.stream()
                        .map(Certificate::statement)
                        .anyMatch(each ->
                                each.slot() == vote.slot() && each.epoch().equals(vote.epoch()));
    }

    private Bits openOf(List<Certificate> certificates) {
        Bits open = Bits.NONE;
        for (Certificate certificate : certificates) {
            Statement statement = ledger.statement(certificate.statement());
            if (statement.epoch == head.state().epoch()
                    && statement.slot > head.state().tipSlot()) {
                open = open.with(statement.id);
            }
        }
        return open;
    }

    @Override
    public void finalized(Block block, Certificate certificate) {
        moveHead(ledger.statement(certificate.statement()));
    }

    @Override
    public void broadcast(QuorumMessage message) {
        if (message instanceof QuorumMessage.Votes(var votes)) {
            votes.forEach(vote -> sent = sent.with(ledger.statement(vote.statement()).id));
        }
    }

    @Override
    public void fetch(List<BlockHash> missing) {
        missing.stream()
                .map(ledger::link)
                .filter(link -> link.parent == head.link())
                .forEach(link -> validator.proposed(link.block, self));
    }

    @Override
    public Optional<Block> draft(long slot) {
        return draft.filter(link -> link.parent == head.link() && link.slot == slot)
                .map(link -> link.block);
    }

    @Override
    public long nowMillis() {
        return now;
    }

    @Override
    public long height() {
        return head.link().height;
    }

    @Override
    public boolean isBeforeTrustedBlock() {
        return height() < head.consensus().trustedHeight();
    }

    @Override
    public boolean isNewValidator() {
        return head.consensus().isNewValidatorAt(height(), head.link().hash, self);
    }

    /** The process starts at the loss. Its clock is as far behind as SECURITY.md permits, or further. */
    @Override
    public boolean isHeadFresh() {
        long startMillis = -AdjustedClock.WINDOW_MILLIS - (scene.has(Option.WRONG_CLOCK) ? 2 : 0);
        return hasLostVolume
                && height() > 0
                && TimeRules.isFresh(RulesVersion.ASSETS, head.link().variant.millis, startMillis, TIMEOUT_MILLIS);
    }

    @Override
    public boolean isBeforeOpeningSlot() {
        return head.consensus().opensAfter(height(), head.link().hash);
    }

    @Override
    public Optional<BlockHeader> newestHeaderOf(long epoch) {
        Link link = head.link().at(head.consensus().epochs().endOf(epoch).orElse(height()));
        return Optional.ofNullable(link.block).map(Block::header);
    }

    @Override
    public boolean hasWork() {
        return true;
    }

    @Override
    public void judge(Block block, Consumer<Optional<Rejection>> whenDone) {
        whenDone.accept(Optional.empty());
    }

    @Override
    public boolean isInTime(BlockHeader header) {
        return true;
    }

    @Override
    public List<PublicKey> relays() {
        return List.of();
    }

    @Override
    public void blame(PublicKey leader, Rejection rejection) {}

    @Override
    public void repeat(List<Vote> votes) {}

    @Override
    public void propose(Block block) {}
}
