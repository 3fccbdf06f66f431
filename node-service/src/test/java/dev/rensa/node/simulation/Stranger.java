package dev.rensa.node.simulation;

import dev.rensa.node.chain.Chain;
import dev.rensa.node.chain.block.BlockEntry;
import dev.rensa.node.chain.block.ChainHead;
import dev.rensa.node.peer.link.PeerInfo;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.message.EncodedBody;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.node.peer.message.PeerAddress;
import dev.rensa.node.quorum.ConsensusMessages;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.Proposal;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** A peer without a validator's key that pesters one node. When its connection ends, it returns with a new key. */
final class Stranger {

    private static final long STEP_MILLIS = 50;
    private static final int INVENTED_HEADERS = 200;

    private enum Habit {
        /** Answers with a little true and new data. */
        SLOW,
        /** Answers with one true header after another, from block 1 on, and has no bodies. */
        REPEATS,
        /** Answers with a long branch that nobody has signed. */
        INVENTS
    }

    private final World world;
    private final SimulatedNode victim;
    private final Random random;
    private final Habit habit;

    /** Below the timeout for headers, so that it counts as answering. */
    private final long delayMillis;

    private Link link;

    /** Sends up to three strangers to each of these nodes. */
    static void visit(World world, List<SimulatedNode> nodes, Random random) {
        for (SimulatedNode node : nodes) {
            for (int count = random.nextInt(4); count > 0; count--) {
                new Stranger(world, node, new Random(random.nextLong())).step();
            }
        }
    }

    private Stranger(World world, SimulatedNode victim, Random random) {
        this.world = world;
        this.victim = victim;
        this.random = random;
        this.habit = Habit.values()[random.nextInt(Habit.values().length)];
        this.delayMillis = random.nextLong(habit == Habit.INVENTS ? 100 : 1_000, 4_900);
        this.link = new Link();
    }

    private void step() {
        world.schedule().after(STEP_MILLIS, this::step);
        if (victim.refusedBranches() > 0) {
            throw new AssertionError(victim + " reports a fork that no validator has signed");
        }
        if (!victim.isUp()) {
            return;
        }
        if (link.life == victim.life() && link.isEnded) {
            victim.run(() ->
                    victim.events().disconnected(link, new Rejection(RejectionReason.UNREACHABLE, "it has left")));
        }
        if (link.life != victim.life() || link.isEnded) {
            link = new Link();
            link.life = victim.life();
            victim.run(() -> victim.events().connected(link));
        }
        claim();
    }

    /** It learns of a block before the victim's honest peers can tell it. */
    private void claim() {
        ChainHead tip = source().chain().head();
        if (link.claimedHeight > victim.chain().bestHeader().height()) {
            return;
        }
        if (habit == Habit.INVENTS) {
            BlockHeader invented = invent(tip.header()).getLast();
            link.claimedHeight = invented.height();
            link.tell(new Message.AnnounceTip(invented, ScriptedValidator.workAt(invented.height())));
        } else if (tip.height() > victim.chain().bestHeader().height() + 1) {
            link.claimedHeight = tip.height();
            link.tell(new Message.AnnounceTip(tip.header(), tip.work()));
        }
    }

    private SimulatedNode source() {
        return world.honest().stream()
                .max(Comparator.comparingLong(SimulatedNode::height))
                .orElseThrow();
    }

    private List<BlockHeader> invent(BlockHeader onTopOf) {
        List<BlockHeader> headers = new ArrayList<>();
        BlockHeader parent = onTopOf;
        while (headers.size() < INVENTED_HEADERS) {
            long height = parent.height() + 1;
            parent = new BlockHeader(
                    parent.version(),
                    height,
                    parent.hash(),
                    parent.transactionsRoot(),
                    Hash.of(Money.miner(0).toBytes()),
                    parent.timestampMillis() + 1,
                    parent.target(),
                    Money.miner(0),
                    new Proposal(1_000 + height, false).toNonce());
            headers.add(parent);
        }
        return headers;
    }

    /** One connection. */
    private final class Link implements PeerLink {

        private final PeerInfo info;
        private int life = -1;
        private boolean isEnded;
        private long claimedHeight;
        private long repeatedHeight;

        Link() {
            ChainHead tip = victim.chain().head();
            info = new PeerInfo(
                    new NodeKey(Money.key(random.nextLong(1L << 40, 1L << 60)).publicKey()),
                    "stranger",
                    PeerInfo.agentOf("test"),
                    false,
                    new PeerAddress("stranger", 7_000),
                    Optional.empty(),
                    tip.height(),
                    tip.hash(),
                    tip.work());
        }

        private boolean isOpen() {
            return !isEnded && victim.isUp() && life == victim.life();
        }

        private void tell(Message message) {
            if (isOpen()) {
                world.trace().add("stranger>" + victim + " " + Words.of(message));
                victim.run(() -> victim.events().received(this, message));
            }
        }

        @Override
        public boolean send(Message message) {
            victim.releaseVotes();
            if (message instanceof Message.GetHeaders(List<BlockHash> locator)) {
                world.schedule().after(delayMillis, () -> sendHeaders(locator));
            } else if (message instanceof Message.GetBodies(List<BlockHash> hashes)) {
                world.schedule().after(delayMillis, () -> sendBody(hashes.getFirst()));
            }
            return true;
        }

        private void sendHeaders(List<BlockHash> locator) {
            Chain chain = source().chain();
            List<BlockHeader> headers = switch (habit) {
                case SLOW -> chain.headersAfter(locator, 1);
                case REPEATS ->
                    chain.bestAt(++repeatedHeight).map(BlockEntry::header).stream()
                            .toList();
                case INVENTS ->
                    invent(chain.find(locator.get(random.nextInt(locator.size())))
                            .orElse(chain.bestAt(0).orElseThrow())
                            .header());
            };
            tell(ConsensusMessages.certificates(
                    source().certificatesFor(headers).toArray(Certificate[]::new)));
            tell(new Message.Headers(headers));
            if (habit == Habit.INVENTS && isOpen()) {
                throw new AssertionError(victim + " has not banned the sender of invented headers");
            }
        }

        private void sendBody(BlockHash hash) {
            Optional<byte[]> body = source().chain().storedBody(hash).filter(_ -> habit == Habit.SLOW);
            tell(new Message.Bodies(
                    body.map(bytes -> new EncodedBody(hash, bytes)).stream().toList()));
        }

        @Override
        public PeerInfo info() {
            return info;
        }

        @Override
        public long queuedBytes() {
            return 0;
        }

        @Override
        public boolean isPaused() {
            return false;
        }

        @Override
        public void disconnect(Rejection rejection) {
            isEnded = true;
        }

        @Override
        public void penalise(int points, Rejection rejection) {
            isEnded |= points >= 100;
        }
    }
}
