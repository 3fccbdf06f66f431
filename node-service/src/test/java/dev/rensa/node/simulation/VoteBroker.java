package dev.rensa.node.simulation;

import dev.rensa.node.peer.message.Message;
import dev.rensa.node.quorum.ConsensusMessages;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.Validators;
import dev.rensa.protocol.quorum.Vote;
import dev.rensa.protocol.quorum.VoteStatement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * A malicious validator that replays a history of the search on real nodes. The test cuts the links between the honest
 * validators, and this one decides which votes and certificates each of them gets. It signs with its own key only.
 */
final class VoteBroker {

    /** A correct validator refuses a step of an attack, so a wait can end without its result. */
    private static final long PATIENCE_MILLIS = 30_000;

    private final World world;
    private final ScriptedValidator script;
    private final Set<Vote> votes = new LinkedHashSet<>();
    private final Map<BlockHash, Message> blocks = new HashMap<>();

    VoteBroker(World world, PrivateKey key) {
        this.world = world;
        this.script = new ScriptedValidator(world, key);
    }

    /** Takes votes that a validator has kept, whose key has leaked. */
    void steal(List<Vote> kept) {
        votes.addAll(kept);
    }

    void tell(List<SimulatedNode> nodes, Message message) {
        nodes.forEach(node -> script.tell(node, message));
    }

    /** Collects what the nodes send, and returns whether the condition came to hold. */
    boolean listenUntil(BooleanSupplier condition) {
        for (long waited = 0; waited < PATIENCE_MILLIS; waited += 50) {
            world.nodes().forEach(script::tell);
            for (Message message : script.takeHeard()) {
                votes.addAll(ConsensusMessages.votesIn(message));
                if (message instanceof Message.CompactBlock block) {
                    blocks.put(block.header().hash(), block);
                }
            }
            if (condition.getAsBoolean()) {
                return true;
            }
            world.runFor(50);
        }
        return false;
    }

    /** Passes the chosen votes and their blocks around within a group, and adds its own vote to each. */
    boolean connect(List<SimulatedNode> group, Predicate<VoteStatement> chosen, BooleanSupplier until) {
        Set<List<Object>> passed = new HashSet<>();
        return listenUntil(() -> {
            for (Vote vote : votesOf(group, chosen)) {
                for (SimulatedNode node : group) {
                    if (passed.add(List.of(vote, node, node.slot()))) {
                        pass(vote, node);
                    }
                }
            }
            return until.getAsBoolean();
        });
    }

    private void pass(Vote vote, SimulatedNode node) {
        Optional.ofNullable(blocks.get(vote.statement().block())).ifPresent(block -> script.tell(node, block));
        script.tell(node, ConsensusMessages.votes(script.sign(vote.statement())));
        if (!vote.validator().equals(node.key().key())) {
            script.tell(node, ConsensusMessages.votes(vote));
        }
    }

    List<Vote> votesOf(List<SimulatedNode> nodes, Predicate<VoteStatement> chosen) {
        return votes.stream()
                .filter(vote -> chosen.test(vote.statement()))
                .filter(vote -> nodes.stream().anyMatch(node -> node.key().key().equals(vote.validator())))
                .toList();
    }

    /** Waits until its own vote completes a quorum, and sends the certificate to some nodes. */
    boolean certify(Validators validators, Predicate<VoteStatement> chosen, List<SimulatedNode> receivers) {
        return listenUntil(() -> {
            Optional<Certificate> certificate = votes.stream()
                    .map(Vote::statement)
                    .filter(chosen)
                    .flatMap(statement -> certificateOf(statement, validators).stream())
                    .findFirst();
            certificate.ifPresent(found -> tell(receivers, ConsensusMessages.certificates(found)));
            return certificate.isPresent();
        });
    }

    private Optional<Certificate> certificateOf(VoteStatement statement, Validators validators) {
        Set<Vote> quorum = new HashSet<>(List.of(script.sign(statement)));
        votes.stream().filter(vote -> vote.statement().equals(statement)).forEach(quorum::add);
        return quorum.size() >= validators.quorum()
                ? Optional.of(Certificate.of(new ArrayList<>(quorum), validators))
                : Optional.empty();
    }

    /** Drops the votes of a node, so that it does not get them back. */
    void forget(SimulatedNode node) {
        listenUntil(() -> true);
        votes.removeIf(vote -> vote.validator().equals(node.key().key()));
    }
}
