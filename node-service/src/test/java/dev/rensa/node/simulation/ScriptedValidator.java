package dev.rensa.node.simulation;

import dev.rensa.node.chain.block.ChainHead;
import dev.rensa.node.chain.block.HeaderTemplate;
import dev.rensa.node.peer.link.PeerInfo;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.node.peer.message.PeerAddress;
import dev.rensa.node.peer.message.ShortIds;
import dev.rensa.node.quorum.rules.ArmingSignal;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Schnorr;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.quorum.Proposal;
import dev.rensa.protocol.quorum.Vote;
import dev.rensa.protocol.quorum.VoteKind;
import dev.rensa.protocol.quorum.VoteStatement;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.protocol.work.Work;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** A peer of a quorum network that has a key and no node. It says what it is told to, and notes what it hears. */
final class ScriptedValidator {
    private final World world;
    private final PrivateKey key;
    private final Map<SimulatedNode, Link> links = new HashMap<>();
    private final List<Message> heard = new ArrayList<>();
    private int points;
    private String agent = PeerInfo.agentOf("test");

    ScriptedValidator(World world, PrivateKey key) {
        this.world = world;
        this.key = key;
        world.audit().markAsMalicious(key.publicKey());
    }

    PublicKey key() {
        return key.publicKey();
    }

    /** Delivers messages at once. It connects first if the node has started since the last time. */
    void tell(SimulatedNode node, Message... messages) {
        Link known = links.get(node);
        Link link = known != null && known.life == node.life() ? known : new Link(node);
        if (node.isUp() && link != known) {
            links.put(node, link);
            node.run(() -> node.events().connected(link));
        }
        for (Message message : messages) {
            if (node.isUp()) {
                world.trace().add("script>" + node + " " + Words.of(message));
                node.run(() -> node.events().received(link, message));
            }
        }
    }

    /** Closes its connection to a node. The next message opens another. */
    void leave(SimulatedNode node) {
        Link link = links.remove(node);
        if (link != null && node.isUp() && link.life == node.life()) {
            node.run(() -> node.events().disconnected(link, new Rejection(RejectionReason.UNREACHABLE, "it has left")));
        }
    }

    /** What nodes have sent to it since the last call. */
    List<Message> takeHeard() {
        List<Message> taken = List.copyOf(heard);
        heard.clear();
        return taken;
    }

    /** The sum of its penalties. It is never banned, so that it can go on. */
    int points() {
        return points;
    }

    Vote sign(VoteStatement statement) {
        return Vote.sign(statement, world.money().genesis().networkHash(), key);
    }

    /** Its links from now on are those of a program that knows only rules 1. */
    ScriptedValidator asReleased() {
        agent = "rensa/0.1.0";
        return this;
    }

    /** The same for a program that knows rules 2. */
    ScriptedValidator asReleasedWithAssets() {
        return asAgent("rensa/0.3.0 rules/2");
    }

    ScriptedValidator asAgent(String name) {
        agent = name;
        return this;
    }

    /** A signal that is dated ahead of the true time. */
    ArmingSignal signal(int rules, long aheadMillis) {
        return ArmingSignal.sign(
                key(),
                rules,
                world.schedule().nowMillis() + aheadMillis,
                world.money().genesis().networkHash(),
                hash -> Schnorr.sign(key, hash, new byte[32]));
    }

    static Block under(int rules, Block block) {
        return block.withHeader(block.header().withVersion(rules));
    }

    /** A statement of the epoch that a node is in. */
    static VoteStatement statement(SimulatedNode node, long slot, VoteKind kind, BlockHash block) {
        return new VoteStatement(node.epoch().validators().epochId(node.epoch().epoch()), slot, kind, block);
    }

    /** A block on a node's head, dated ahead of the true time. It is valid if its transactions are. */
    Block block(SimulatedNode on, Proposal proposal, long aheadMillis, List<Transaction> transactions) {
        HeaderTemplate template = on.chain().template(world.schedule().nowMillis() + aheadMillis);
        BlockHeader header = new BlockHeader(
                template.rules(),
                template.height(),
                template.parent(),
                Block.transactionsRoot(transactions),
                template.stateRoot(),
                template.timestampMillis(),
                template.target(),
                Money.miner(0),
                0);
        return new Block(
                on.consensus().propose(header, proposal.slot(), PublicKey.ZERO).withNonce(proposal.toNonce()),
                transactions);
    }

    /** A payment that is next in line on a node's head. */
    Transaction payment(SimulatedNode on, Amount amount) {
        PrivateKey payer = Money.account(0);
        long nonce = on.chain().account(payer.publicKey()).nextNonce();
        return world.money().sign(payer, nonce, Money.account(1).publicKey(), amount.mon(), 10, 0);
    }

    /** A compact block that includes all its transactions. */
    static Message whole(Block block) {
        List<Message.Prefilled> all = IntStream.range(0, block.transactions().size())
                .mapToObj(index ->
                        new Message.Prefilled(index, block.transactions().get(index)))
                .toList();
        return new Message.CompactBlock(block.header(), workAt(block.height()), 0, ShortIds.of(), all);
    }

    /** A compact block with a transaction that nobody has. */
    static Message incomplete(BlockHeader header) {
        return new Message.CompactBlock(header, workAt(header.height()), 0, ShortIds.of(1), List.of());
    }

    static Work workAt(long height) {
        return new Work(BigInteger.valueOf(height + 1));
    }

    private final class Link implements PeerLink {
        private final int life;
        private final SimulatedNode node;
        private final PeerInfo info;

        Link(SimulatedNode node) {
            ChainHead tip = node.chain().head();
            this.life = node.life();
            this.node = node;
            this.info = new PeerInfo(
                    new NodeKey(key.publicKey()),
                    "script",
                    agent,
                    false,
                    new PeerAddress("script", 7_000),
                    Optional.empty(),
                    tip.height(),
                    tip.hash(),
                    tip.work());
        }

        @Override
        public PeerInfo info() {
            return info;
        }

        @Override
        public boolean send(Message message) {
            node.releaseVotes();
            return heard.add(message);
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
        public void disconnect(Rejection rejection) {}

        @Override
        public void penalise(int more, Rejection rejection) {
            points += more;
        }
    }
}
