package dev.rensa.node.app;

import dev.rensa.node.api.ValidatorControl;
import dev.rensa.node.app.thread.WriterThread;
import dev.rensa.node.chain.ChainView;
import dev.rensa.node.chain.block.BlockEntry;
import dev.rensa.node.member.MemberNames;
import dev.rensa.node.peer.PeerStatus;
import dev.rensa.node.peer.PeerTransport;
import dev.rensa.node.peer.link.PeerInfo;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.node.quorum.ConsensusRole;
import dev.rensa.node.quorum.Evidence;
import dev.rensa.node.quorum.QuorumNode;
import dev.rensa.node.quorum.finality.EpochState;
import dev.rensa.node.quorum.finality.Finality;
import dev.rensa.node.quorum.finality.FinalityReader;
import dev.rensa.node.quorum.finality.VotingConsensus;
import dev.rensa.node.quorum.rules.RulesStatus;
import dev.rensa.protocol.api.FinalityView;
import dev.rensa.protocol.api.ValidatorsView;
import dev.rensa.protocol.api.ValidatorsView.BallotView;
import dev.rensa.protocol.api.ValidatorsView.EvidenceView;
import dev.rensa.protocol.api.ValidatorsView.OldNodeView;
import dev.rensa.protocol.api.ValidatorsView.RulesView;
import dev.rensa.protocol.api.ValidatorsView.ValidatorView;
import dev.rensa.protocol.api.ValidatorsView.VoteView;
import dev.rensa.protocol.api.standstill.StandstillView;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.Validators;
import dev.rensa.protocol.quorum.Vote;
import dev.rensa.protocol.receipt.Receipt;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Exposes quorum consensus to the API, and runs the operator's commands on the writer thread. */
final class RunningValidatorControl implements ValidatorControl {

    /** Over how many blocks participation is counted. */
    private static final int COUNTED_BLOCKS = 100;

    private final PublicKey self;
    private final QuorumNode quorum;
    private final VotingConsensus consensus;
    private final ChainView chain;
    private final PeerTransport transport;
    private final WriterThread writer;
    private final MemberNames names;
    private final FinalityReader reader;
    private final Supplier<Optional<StandstillView>> standstill;

    RunningValidatorControl(
            NodeKey self,
            QuorumNode quorum,
            VotingConsensus consensus,
            ChainView chain,
            PeerTransport transport,
            WriterThread writer,
            MemberNames names,
            Supplier<Optional<StandstillView>> standstill) {
        this.standstill = standstill;
        this.self = self.key();
        this.quorum = quorum;
        this.consensus = consensus;
        this.chain = chain;
        this.transport = transport;
        this.writer = writer;
        this.names = names;
        this.reader = new FinalityReader(chain, consensus);
    }

    @Override
    public boolean isPresent() {
        return true;
    }

    @Override
    public boolean isValidator() {
        return consensus.state().validators().contains(self);
    }

    @Override
    public Optional<FinalityView> finality(BlockEntry block) {
        return reader.of(block).map(RunningValidatorControl::view);
    }

    private static FinalityView view(Finality finality) {
        return new FinalityView(
                finality.proposer().toHex(),
                finality.slot(),
                finality.finalSlot(),
                finality.epoch(),
                finality.voters().stream().map(PublicKey::toHex).toList(),
                finality.missed().stream().map(PublicKey::toHex).toList());
    }

    @Override
    public ValidatorsView view() {
        EpochState state = consensus.state();
        Validators validators = state.validators();
        ConsensusRole role = quorum.role();
        FinalityReader.Attendances newest = reader.newest(COUNTED_BLOCKS);
        Set<PublicKey> connected = transport.peers().stream()
                .map(PeerStatus::info)
                .map(info -> info.key().key())
                .collect(Collectors.toSet());
        Optional<StandstillView> problem = standstill();
        // Old blocks say nothing about the present.
        Map<PublicKey, Boolean> signs = problem.isPresent() || connected.isEmpty() ? Map.of() : newest.lastSigns();
        return new ValidatorsView(
                state.epoch(),
                validators.epochId(state.epoch()).toHex(),
                validators.quorum(),
                validators.tolerated(),
                role.slot(),
                chain.head().height(),
                newest.blocks(),
                problem.map(StandstillView::text).orElse(null),
                validators.keys().stream()
                        .map(key -> view(key, state, newest.of(key), presence(key, connected, signs)))
                        .toList(),
                quorum.evidence().stream().map(RunningValidatorControl::view).toList(),
                view(quorum.rules().status()),
                problem.orElse(null));
    }

    @Override
    public Optional<StandstillView> standstill() {
        return standstill.get();
    }

    private RulesView view(RulesStatus rules) {
        return new RulesView(
                rules.current(),
                RulesVersion.NEWEST,
                RulesStatus.needed(chain).orElse(null),
                rules.requested().isPresent() ? rules.requested().getAsInt() : null,
                rules.armed().stream().map(PublicKey::toHex).toList(),
                rules.tooOld().stream()
                        .map(peer ->
                                new OldNodeView(peer.key().toString(), nameOf(peer), peer.agent(), peer.knownRules()))
                        .toList(),
                // The text about old nodes has their claims, which may look like the digits of a key.
                rules.waiting()
                        .map(text -> rules.tooOld().isEmpty() ? names.addTo(text) : text)
                        .orElse(null));
    }

    private String nameOf(PeerInfo peer) {
        return names.listed(peer.key().key()).orElseGet(() -> names.hasList() ? names.describe(peer) : peer.name());
    }

    private ValidatorView view(
            PublicKey key, EpochState state, FinalityReader.Participation participation, String presence) {
        return new ValidatorView(
                key.toHex(),
                key.equals(self),
                presence.equals(ValidatorView.CONNECTED),
                participation.proposed(),
                participation.missed(),
                participation.voted(),
                ballot(state, key),
                names.listed(key).orElse(null),
                names.claimed(key).orElse(null),
                presence);
    }

    /** A validator judges by the votes. A follower may be permitted by only one, so it judges by the blocks. */
    private String presence(PublicKey key, Set<PublicKey> connected, Map<PublicKey, Boolean> signs) {
        if (key.equals(self) || connected.contains(key)) {
            return ValidatorView.CONNECTED;
        }
        if (isValidator()) {
            return quorum.heardThroughOthers().contains(key) ? ValidatorView.ACTIVE : ValidatorView.ABSENT;
        }
        return Optional.ofNullable(signs.get(key))
                .map(tookPart -> tookPart ? ValidatorView.ACTIVE : ValidatorView.ABSENT)
                .orElse(ValidatorView.UNKNOWN);
    }

    private static @Nullable BallotView ballot(EpochState state, PublicKey validator) {
        PublicKey change = state.ballots().get(validator);
        return change == null
                ? null
                : new BallotView(state.validators().contains(change) ? "remove" : "add", change.toHex());
    }

    private static EvidenceView view(Evidence.Pair pair) {
        return new EvidenceView(
                pair.one().validator().toHex(),
                pair.one().statement().slot(),
                List.of(view(pair.one()), view(pair.other())));
    }

    private static VoteView view(Vote vote) {
        ByteWriter writer = new ByteWriter(Vote.BYTES);
        vote.write(writer);
        return new VoteView(
                vote.statement().kind().name().toLowerCase(Locale.ROOT),
                vote.statement().block().toHex(),
                HexFormat.of().formatHex(writer.toBytes()));
    }

    @Override
    public Optional<Certificate> certificate(BlockHash block) {
        return consensus.certificate(block);
    }

    @Override
    public List<Certificate> certificates(long from) {
        return reader.certificates(from);
    }

    @Override
    public Optional<Receipt> receipt(Block block, int index) {
        return reader.receipt(block, index);
    }

    @Override
    public CompletionStage<Void> vote(NodeKey node, boolean shouldBeValidator, boolean isForced) {
        return order(() -> quorum.riskOf(node.key(), shouldBeValidator)
                .filter(_ -> !isForced)
                .or(() -> quorum.castBallot(node.key(), shouldBeValidator)));
    }

    @Override
    public CompletionStage<Void> resume(Optional<String> situation) {
        if (situation.isPresent()) {
            return order(() -> quorum.confirm(situation.get()));
        }
        return order(() -> {
            quorum.permitVoting();
            return Optional.empty();
        });
    }

    @Override
    public CompletionStage<Void> arm(int rules, boolean isForced) {
        return order(() -> quorum.rules().arm(rules, isForced));
    }

    @Override
    public CompletionStage<Void> disarm() {
        return order(quorum.rules()::disarm);
    }

    /** Runs a command that may refuse. */
    private CompletionStage<Void> order(Supplier<Optional<Rejection>> action) {
        if (!isValidator()) {
            throw new ProblemException(
                    RejectionReason.NOT_A_VALIDATOR,
                    "this node is not a validator, so it has no vote: ask a validator (see /validators)");
        }
        return writer.call(action)
                .thenAccept(refusal -> refusal.ifPresent(why -> {
                    throw new ProblemException(why.reason(), why.detail());
                }));
    }
}
