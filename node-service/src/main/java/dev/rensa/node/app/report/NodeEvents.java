package dev.rensa.node.app.report;

import dev.rensa.node.api.CertifiedPages;
import dev.rensa.node.api.EventStream;
import dev.rensa.node.api.EventType;
import dev.rensa.node.chain.ChainView;
import dev.rensa.node.chain.block.ChainChange;
import dev.rensa.node.chain.block.ChainHead;
import dev.rensa.node.core.NodeListener;
import dev.rensa.node.member.MemberNames;
import dev.rensa.node.peer.link.PeerInfo;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.node.peer.message.PeerAddress;
import dev.rensa.node.quorum.Pacemaker;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.NodeEvent;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.protocol.work.Work;
import dev.rensa.service.limit.RateLimitedLog;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Reports node events to the event stream and the counters, and logs the rare ones. */
public final class NodeEvents implements NodeListener {

    /** About 40 payments. They share the cost of a request for a larger block, which needs no Base64. */
    private static final int MAX_PUSHED_BYTES = 8 * 1024;

    private static final Logger LOG = Logger.getLogger(NodeEvents.class);

    /** Rate-limited, because peers can connect, disconnect and cause forks at will. */
    private final RateLimitedLog infos = new RateLimitedLog(LOG, 60);

    private final RateLimitedLog alerts = new RateLimitedLog(LOG, 6);

    private final ChainView chain;
    private final EventStream stream;
    private final NodeCounters counters;
    private final MemberNames names;
    private final InstantSource clock;
    private volatile BiConsumer<PeerInfo, List<PeerAddress>> addressBook = (from, addresses) -> {};
    private volatile BiConsumer<PeerInfo, Rejection> linkEnds = (_, _) -> {};
    private volatile Function<BlockHash, Optional<Certificate>> certificates = _ -> Optional.empty();
    private volatile Optional<Pacemaker> pacemaker = Optional.empty();

    public NodeEvents(
            ChainView chain, EventStream stream, NodeCounters counters, MemberNames names, InstantSource clock) {
        this.names = names;
        this.chain = chain;
        this.stream = stream;
        this.counters = counters;
        this.clock = clock;
        stream.watch(chain::head);
    }

    /** Sets the receiver of addresses from peers. Until then they are dropped. */
    public void whenAddressesLearned(BiConsumer<PeerInfo, List<PeerAddress>> newAddressBook) {
        addressBook = newAddressBook;
    }

    /** Reports the end of each link to this listener from now on. */
    public void whenLinkEnded(BiConsumer<PeerInfo, Rejection> listener) {
        linkEnds = listener;
    }

    /** Tells the consensus of a quorum network of pending transactions and of peers' blocks from now on. */
    public void drive(Pacemaker ofConsensus) {
        pacemaker = Optional.of(ofConsensus);
    }

    /** Lets the events of small blocks carry them with these certificates. */
    public void certifyWith(Function<BlockHash, Optional<Certificate>> stored) {
        certificates = stored;
    }

    /** The reporter for the events of quorum consensus. */
    public ValidatorReporter validatorReporter() {
        return new ValidatorReporter(stream, counters.quorum(), names, clock);
    }

    @Override
    public void chainChanged(ChainChange change, Optional<NodeKey> from) {
        counters.blocksConnected(change.connected().size(), from.isPresent());
        if (change.isReorganisation()) {
            counters.reorganised();
            publishReorganisation(change);
        }
        change.connected().forEach(block -> publishBlock(block, from));
        pacemaker.filter(_ -> from.isPresent()).ifPresent(Pacemaker::blockArrived);
    }

    @Override
    public void admitted(Transaction transaction, boolean pending) {
        publish(transaction, pending ? "pending" : "queued", null, null);
        pacemaker.filter(_ -> pending).ifPresent(Pacemaker::workArrived);
    }

    @Override
    public void promoted(Transaction transaction) {
        publish(transaction, "pending", null, null);
    }

    @Override
    public void returned(Transaction transaction, boolean pending) {
        publish(transaction, "returned", null, null);
    }

    @Override
    public void evicted(Transaction transaction, RejectionReason reason) {
        counters.evicted(reason);
        publish(transaction, reason == RejectionReason.EXPIRED ? "expired" : "evicted", reason, null);
    }

    @Override
    public void replaced(Transaction transaction, Transaction by) {
        counters.evicted(RejectionReason.REPLACED);
        publish(transaction, "replaced", RejectionReason.REPLACED, by);
    }

    @Override
    public void peerConnected(PeerLink link) {
        publish(link.info(), "connected", null);
        infos.info(() -> "Connected to " + names.describe(link.info()) + " at "
                + link.info().remoteAddress());
    }

    @Override
    public void peerDisconnected(PeerLink link, Rejection rejection) {
        linkEnds.accept(link.info(), rejection);
        publish(link.info(), "disconnected", rejection.reason().code());
        infos.info(() -> "Disconnected from " + names.describe(link.info()) + ": " + rejection);
    }

    @Override
    public void addressesLearned(PeerInfo from, List<PeerAddress> addresses) {
        addressBook.accept(from, addresses);
    }

    @Override
    public void baseInstalled(ChainHead base) {
        LOG.infof("Joined at height %d from a snapshot; earlier blocks are missing", base.height());
    }

    @Override
    public void branchRefused(NodeKey peer, Rejection rejection) {
        counters.branchRefused();
        alerts.error(() ->
                "A branch with more work is not followed: " + rejection + ". The network may have split permanently.");
    }

    @Override
    public void transactionsRelayed(TransactionEvent event, int count) {
        counters.relay().transactionsRelayed(event, count);
    }

    @Override
    public void compactBlockEnded(CompactOutcome outcome) {
        counters.relay().compactBlockEnded(outcome);
    }

    @Override
    public void blockPropagated(long millis) {
        counters.relay().blockPropagated(millis);
    }

    private void publishReorganisation(ChainChange change) {
        infos.info(() -> "Reorganisation: " + change.disconnected().size() + " blocks abandoned, "
                + change.connected().size() + " connected above height "
                + change.fork().height());
        long now = clock.millis();
        stream.publish(
                EventType.REORGANISATION,
                () -> new NodeEvent.Reorganisation(
                        now,
                        change.fork().height(),
                        change.fork().hash().toHex(),
                        hashes(change.disconnected()),
                        hashes(change.connected()),
                        returned(change)));
    }

    private static int returned(ChainChange change) {
        Set<TransactionId> stillMined = change.connected().stream()
                .flatMap(block -> block.transactions().stream())
                .map(Transaction::id)
                .collect(Collectors.toSet());
        return Math.toIntExact(change.disconnected().stream()
                .flatMap(block -> block.transactions().stream())
                .filter(transaction -> !stillMined.contains(transaction.id()))
                .count());
    }

    private void publishBlock(Block block, Optional<NodeKey> from) {
        long now = clock.millis();
        stream.publish(EventType.BLOCK, () -> connected(block, from, now, null));
        stream.publish(EventType.CERTIFIED_BLOCK, () -> connected(block, from, now, certified(block)));
        stream.publishAll(
                EventType.TRANSACTION,
                () -> block.transactions().stream()
                        .map(transaction -> new NodeEvent.TransactionChanged(
                                now,
                                transaction.id().toHex(),
                                address(transaction.sender()),
                                "mined",
                                null,
                                null,
                                block.hash().toHex()))
                        .toList());
    }

    private NodeEvent connected(Block block, Optional<NodeKey> from, long now, @Nullable String certified) {
        return new NodeEvent.BlockConnected(
                now,
                block.height(),
                block.hash().toHex(),
                block.header().parent().toHex(),
                block.header().timestampMillis(),
                chain.find(block.hash())
                        .map(entry -> entry.work())
                        .orElse(Work.ZERO)
                        .toString(),
                address(block.header().miner()),
                block.transactions().size(),
                from.map(NodeKey::toString).orElse(null),
                certified);
    }

    private @Nullable String certified(Block block) {
        Optional<Certificate> certificate =
                block.size() <= MAX_PUSHED_BYTES ? certificates.apply(block.hash()) : Optional.empty();
        return certificate
                .map(it -> Base64.getEncoder().encodeToString(CertifiedPages.write(certificate, block.toBytes())))
                .orElse(null);
    }

    private void publish(
            Transaction transaction, String state, @Nullable RejectionReason reason, @Nullable Transaction replacedBy) {
        if (stream.wants(EventType.TRANSACTION)) {
            long now = clock.millis();
            stream.publish(
                    EventType.TRANSACTION,
                    () -> new NodeEvent.TransactionChanged(
                            now,
                            transaction.id().toHex(),
                            address(transaction.sender()),
                            state,
                            reason == null ? null : reason.code(),
                            replacedBy == null ? null : replacedBy.id().toHex(),
                            null));
        }
    }

    private void publish(PeerInfo peer, String state, @Nullable String code) {
        long now = clock.millis();
        stream.publish(
                EventType.PEER,
                () -> new NodeEvent.PeerChanged(
                        now, peer.key().toString(), peer.remoteAddress().toString(), state, code));
    }

    private String address(PublicKey key) {
        return new Address(chain.genesis().addressPrefix(), key).toString();
    }

    private static List<String> hashes(List<Block> blocks) {
        return blocks.stream().map(block -> block.hash().toHex()).toList();
    }
}
