package dev.rensa.node.simulation;

import static dev.rensa.node.simulation.ScriptedValidator.incomplete;
import static dev.rensa.node.simulation.ScriptedValidator.statement;
import static dev.rensa.node.simulation.ScriptedValidator.whole;

import dev.rensa.node.chain.AdjustedClock;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.quorum.ConsensusMessages;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.Proposal;
import dev.rensa.protocol.quorum.Validators;
import dev.rensa.protocol.quorum.Vote;
import dev.rensa.protocol.quorum.VoteKind;
import dev.rensa.protocol.quorum.VoteStatement;
import dev.rensa.protocol.transaction.Transaction;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/**
 * A program that holds a validator's key and chooses at random from everything that the protocol can carry. It shares
 * no logic with the node. It sees the state of all nodes, and its messages take no time.
 */
final class MaliciousValidator {
    private static final long TICK_MILLIS = 25;
    private static final long RULES_1_LIMIT_MILLIS = 600_000;
    private static final BlockHash NO_BLOCK = BlockHash.fromHex("77".repeat(32));

    private final World world;
    private final Random random;
    private final ScriptedValidator script;

    /** The votes that it has heard or signed. */
    private final Map<VoteStatement, Map<PublicKey, Vote>> votes = new LinkedHashMap<>();

    /** Each node gets each of its votes once in a mood. */
    private final Set<List<Object>> told = new HashSet<>();

    private Mood mood = Mood.SILENT;

    /** The node that it shows something else than the others. */
    private SimulatedNode victim;

    /** The nodes that it reports its position to. The others take it for absent, and skip its slot at once. */
    private List<SimulatedNode> audience = List.of();

    private long proposedSlot;
    private long ticks;

    /** What it does for a while. */
    enum Mood {
        /** It sends nothing. */
        SILENT,
        /** It joins every vote to skip, and no other. */
        SKIPPING,
        /** It helps to notarize, and keeps its votes to finalize. So it alone knows that a block is final. */
        HOARDING,
        /** It is present for some nodes only, and shows each other proposals, votes and certificates. */
        DIVIDING,
        /** It sends forgeries and floods. */
        FORGING,
        /** It is armed for each leader, and withdraws that for the voters. */
        WAVERING
    }

    MaliciousValidator(World world, PrivateKey key, Random random) {
        this.world = world;
        this.random = new Random(random.nextLong());
        this.script = new ScriptedValidator(world, key);
        this.victim = world.nodes().getFirst();
        world.schedule().after(0, this::tick);
    }

    PublicKey key() {
        return script.key();
    }

    void become(Mood next) {
        world.trace().add("the malicious validator is " + next);
        mood = next;
        victim = any(world.nodes());
        SimulatedNode neglected = any(world.nodes());
        audience = world.nodes().stream()
                .filter(node -> next != Mood.DIVIDING || !node.equals(neglected))
                .toList();
        told.clear();
    }

    /** The newest slot in which it has proposed a block. */
    long proposedSlot() {
        return proposedSlot;
    }

    private void tick() {
        world.schedule().after(TICK_MILLIS, this::tick);
        script.takeHeard().forEach(message -> ConsensusMessages.votesIn(message).forEach(this::remember));
        List<SimulatedNode> nodes =
                world.nodes().stream().filter(SimulatedNode::isUp).toList();
        if (mood == Mood.SILENT || nodes.isEmpty()) {
            return;
        }
        if (ticks++ % 10 == 0) {
            claimPosition(nodes);
        }
        nodes.forEach(script::tell);
        if (mood == Mood.WAVERING && ticks % 4 == 0) {
            waver(nodes);
        }
        if (mood != Mood.SKIPPING) {
            nodes.stream().filter(this::waitsForProposal).findFirst().ifPresent(on -> {
                proposedSlot = on.slot();
                // The block before it must become final first.
                later(300, () -> propose(on, proposedSlot, nodes));
            });
        }
        nodes.forEach(this::vote);
        if (mood == Mood.FORGING) {
            forge(any(nodes));
        }
    }

    private void remember(Vote vote) {
        votes.computeIfAbsent(vote.statement(), _ -> new LinkedHashMap<>()).put(vote.validator(), vote);
    }

    /** Tells all nodes that it is armed. */
    void arm() {
        Message armed = ConsensusMessages.armed(script.signal(RulesVersion.NEWEST, 0));
        world.nodes().forEach(node -> script.tell(node, armed));
    }

    private void waver(List<SimulatedNode> nodes) {
        Message armed = ConsensusMessages.armed(script.signal(RulesVersion.NEWEST, 0));
        Message withdrawn = ConsensusMessages.armed(script.signal(0, 0));
        for (SimulatedNode node : nodes) {
            boolean leads = node.epoch()
                    .validators()
                    .leader(node.slot())
                    .equals(node.key().key());
            script.tell(node, leads ? armed : withdrawn);
        }
    }

    /** A low position lets a validator without a history vote early. It also shows that this one is present. */
    private void claimPosition(List<SimulatedNode> nodes) {
        for (SimulatedNode node : audience) {
            long slot = mood == Mood.FORGING ? random.nextLong(Long.MAX_VALUE) : 0;
            script.tell(
                    node,
                    ConsensusMessages.answer(random.nextInt(2) * any(nodes).height(), slot));
        }
        long lowest =
                nodes.stream().mapToLong(node -> node.epoch().tipSlot()).min().orElseThrow();
        votes.keySet().removeIf(statement -> statement.slot() < lowest - 2);
    }

    private boolean waitsForProposal(SimulatedNode node) {
        return node.slot() > proposedSlot
                && node.epoch().validators().leader(node.slot()).equals(key())
                && node.chain().isTemplateReady();
    }

    private void propose(SimulatedNode on, long slot, List<SimulatedNode> nodes) {
        if (!on.isUp() || !on.chain().isTemplateReady()) {
            return;
        }
        Block block = anyBlock(on, slot);
        if (on.rules() < RulesVersion.NEWEST && random.nextInt(4) == 0) {
            arm();
            block = ScriptedValidator.under(on.rules() + 1, block);
        }
        Block twin = script.block(on, new Proposal(slot, false), 1, List.of());
        for (SimulatedNode node : nodes) {
            int choice = mood == Mood.HOARDING ? -1 : random.nextInt(node.equals(victim) ? 6 : 40);
            Block shown = choice == 0 ? twin : block;
            Vote vote =
                    sign(statement(on, slot, VoteKind.NOTARIZE, choice == 1 || choice == 3 ? NO_BLOCK : shown.hash()));
            if (choice != 2) {
                later(50, () -> script.tell(node, whole(shown), ConsensusMessages.votes(vote)));
            }
        }
    }

    private Block anyBlock(SimulatedNode on, long slot) {
        Proposal proposal = new Proposal(slot, false);
        Transaction payment = script.payment(on, Amount.ofMon(1));
        long limit = on.rules() == RulesVersion.COIN ? RULES_1_LIMIT_MILLIS : AdjustedClock.WINDOW_MILLIS;
        if (mood != Mood.FORGING) {
            boolean isAtTheLimit = mood == Mood.DIVIDING && random.nextBoolean();
            long ahead = isAtTheLimit ? limit + victim.skewMillis() + 150 : 0;
            return script.block(on, proposal, ahead, List.of(payment));
        }
        return switch (random.nextInt(5)) {
            case 0 -> script.block(on, proposal, 0, List.of(Mischief.forge(payment)));
            case 1 -> script.block(on, proposal, 0, List.of(script.payment(on, Amount.ofCoins(1_000_000))));
            case 2 -> script.block(on, new Proposal(slot, true), 0, List.of());
            case 3 -> script.block(on, new Proposal(random.nextLong(slot + 5), false), 0, List.of());
            default -> script.block(on, proposal, 2 * limit, List.of());
        };
    }

    /** Joins the votes of others, as far as the mood says. */
    private void vote(SimulatedNode node) {
        for (VoteStatement statement : List.copyOf(votes.keySet())) {
            if (mood == Mood.DIVIDING) {
                divide(node, statement);
            } else if (statement.kind() == (mood == Mood.SKIPPING ? VoteKind.SKIP : VoteKind.NOTARIZE)
                    && told.add(List.of(node, node.life(), node.slot(), statement))) {
                script.tell(node, ConsensusMessages.votes(sign(statement)));
            }
        }
    }

    /**
     * Waits until a node has voted to finalize, and then urges others to skip. A vote inside a certificate is not passed
     * on as a single vote is.
     */
    private void divide(SimulatedNode node, VoteStatement statement) {
        if (statement.slot() != proposedSlot) {
            return;
        }
        Validators validators = node.epoch().validators();
        sign(statement);
        List<Vote> known = votes.getOrDefault(statement, Map.of()).values().stream()
                .filter(vote -> validators.contains(vote.validator()))
                .toList();
        boolean isContested = votes.keySet().stream()
                .anyMatch(other -> other.slot() == proposedSlot && other.kind() == VoteKind.FINALIZE);
        if (!isContested
                || !told.add(List.of(node, statement, known.size()))
                || random.nextInt(node.equals(victim) ? 2 : 12) > 0) {
            return;
        }
        if (known.size() >= validators.quorum()) {
            if (statement.kind() != VoteKind.FINALIZE || random.nextInt(3) == 0) {
                script.tell(node, ConsensusMessages.certificates(Certificate.of(known, validators)));
            }
        } else if (statement.kind() != VoteKind.NOTARIZE) {
            BlockHash block = random.nextInt(4) == 0 ? BlockHash.ZERO : NO_BLOCK;
            script.tell(
                    node, ConsensusMessages.votes(script.sign(statement(node, proposedSlot, VoteKind.SKIP, block))));
        }
    }

    private void forge(SimulatedNode node) {
        if (!node.chain().isTemplateReady()) {
            return;
        }
        long slot = node.slot() + random.nextInt(3);
        Block block = script.block(node, new Proposal(slot, false), random.nextInt(1_000), List.of());
        VoteKind kind = any(List.of(VoteKind.values()));
        VoteStatement statement = statement(node, slot, kind, kind == VoteKind.SKIP ? BlockHash.ZERO : block.hash());
        Vote own = script.sign(statement);
        Validators validators = node.epoch().validators();
        List<Vote> forged = validators.keys().stream()
                .map(other -> new Vote(statement, other, own.signature()))
                .toList();
        Message certificate = ConsensusMessages.certificates(Certificate.of(forged, validators));
        Vote stranger = Vote.sign(statement, node.chain().networkHash(), Money.key(4_711));
        switch (random.nextInt(8)) {
            case 0 -> script.tell(node, ConsensusMessages.votes(forged.toArray(Vote[]::new)));
            case 1 -> script.tell(node, certificate, whole(block));
            case 2 -> script.tell(node, ConsensusMessages.votes(stranger, own), whole(block));
            case 3 -> script.tell(node, ConsensusMessages.question(0, slot), ConsensusMessages.getProposal(NO_BLOCK));
            case 4 -> script.tell(node, new Message.AnnounceTip(block.header(), ScriptedValidator.workAt(slot)));
            case 5 -> script.tell(node, incomplete(block.header()), ConsensusMessages.votes(own));
            default -> {
                for (int i = 0; i < 10; i++) {
                    BlockHeader header = block.header().withNonce(random.nextLong(1L << 40));
                    script.tell(node, i % 2 == 0 ? incomplete(header) : whole(block.withHeader(header)));
                }
            }
        }
    }

    private Vote sign(VoteStatement statement) {
        return votes.computeIfAbsent(statement, _ -> new LinkedHashMap<>())
                .computeIfAbsent(key(), _ -> script.sign(statement));
    }

    private void later(long aboutMillis, Runnable task) {
        world.schedule().after(random.nextLong(aboutMillis / 2, aboutMillis * 3 / 2), task);
    }

    private <T> T any(List<T> list) {
        return list.get(random.nextInt(list.size()));
    }
}
