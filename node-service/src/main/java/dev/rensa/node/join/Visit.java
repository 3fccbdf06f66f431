package dev.rensa.node.join;

import dev.rensa.node.maintenance.MaintenanceException;
import dev.rensa.node.maintenance.ResultCode;
import dev.rensa.node.peer.DialOutcome;
import dev.rensa.node.peer.HostLookups;
import dev.rensa.node.peer.NodeIdentity;
import dev.rensa.node.peer.PeerGroup;
import dev.rensa.node.peer.PeerLimits;
import dev.rensa.node.peer.PeerTransport;
import dev.rensa.node.peer.PeerTransportConfig;
import dev.rensa.node.peer.link.PeerEvents;
import dev.rensa.node.peer.link.PeerInfo;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.link.PendingRequest;
import dev.rensa.node.peer.message.FrameType;
import dev.rensa.node.peer.message.LocalTip;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.node.peer.message.PeerAddress;
import dev.rensa.node.peer.tls.PeerTls;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.member.JoinText;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.protocol.work.Work;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The connection to the node that a join text names. It opens no port. One thread asks, and waits for each answer. */
final class Visit implements PeerEvents, AutoCloseable {

    /** A program that has just started is slow at its first handshake, which may then time out. */
    private static final int MAX_DIALS = 3;

    /** An inviter that only trickles has ten minutes for an answer. */
    private static final int MAX_WAITS = 10;

    private final JoinText text;
    private final JoinFailures failures;
    private final Vertx vertx;
    private final PeerTransport transport;
    private final CompletableFuture<PeerLink> admitted = new CompletableFuture<>();
    private final CompletableFuture<Rejection> ended = new CompletableFuture<>();
    private volatile CompletableFuture<Message> answer = new CompletableFuture<>();

    Visit(JoinText text, NodeIdentity identity, Optional<PeerTls> tls) {
        this.text = text;
        this.failures = new JoinFailures(text);
        this.vertx = Vertx.vertx(new VertxOptions()
                .setEventLoopPoolSize(1)
                .setUseDaemonThread(true)
                .setFileSystemOptions(new FileSystemOptions().setClassPathResolvingEnabled(false)));
        this.transport = new PeerTransport(
                vertx,
                settings(text, tls),
                identity,
                () -> new LocalTip(0, text.network(), Work.ZERO),
                InstantSource.system(),
                System::nanoTime,
                new HostLookups(),
                this::onlyInviter,
                this,
                Runnable::run);
    }

    private static PeerTransportConfig settings(JoinText text, Optional<PeerTls> tls) {
        return new PeerTransportConfig(
                PeerGroup.identify(text.network(), text.group()),
                Optional.empty(),
                "127.0.0.1",
                0,
                Optional.empty(),
                "joining",
                PeerInfo.VISITOR_AGENT,
                Set.of(),
                Block.MAX_TRANSACTION_BYTES,
                tls,
                PeerLimits.DEFAULT);
    }

    /** Another node gets the goodbye of a dialer that only wanted to learn its key. */
    private Optional<Rejection> onlyInviter(NodeKey peer) {
        return peer.key().equals(text.nodeKey())
                ? Optional.empty()
                : Optional.of(new Rejection(RejectionReason.TOO_MANY_PEERS, "this is not the inviting node"));
    }

    /** Returns when the inviter has proved its key and admitted this one. */
    void connect() {
        for (int dials = 1; dial() instanceof DialOutcome.Refused(Rejection why, Optional<NodeKey> key); dials++) {
            if (key.isPresent() && !key.get().key().equals(text.nodeKey())) {
                throw failures.otherKey(key.get().key());
            }
            MaintenanceException failure = failure(why);
            if (dials == MAX_DIALS || failure.code() != ResultCode.PEER_UNREACHABLE) {
                throw failure;
            }
        }
    }

    private DialOutcome dial() {
        return transport.dial(PeerAddress.of(text.peer())).toCompletableFuture().join();
    }

    /** Returns the answer to a request. The transport lets no answer of another type through (P-15). */
    Message ask(Message request) {
        answer = new CompletableFuture<>();
        admitted.join().send(request);
        for (int waits = 1; !hasOutcome(); waits++) {
            if (waits == MAX_WAITS || admitted.join().millisSinceDelivery() >= PendingRequest.MAX_SILENCE_MILLIS) {
                throw failure(new Rejection(RejectionReason.TIMED_OUT, "it has stopped answering"));
            }
        }
        if (!answer.isDone()) {
            throw failure(ended.join());
        }
        return answer.join();
    }

    /** Waits for the answer or the end of the link, for as long as a peer may be silent. */
    private boolean hasOutcome() {
        return CompletableFuture.anyOf(answer, ended)
                .thenApply(_ -> true)
                .completeOnTimeout(false, PendingRequest.MAX_SILENCE_MILLIS, TimeUnit.MILLISECONDS)
                .join();
    }

    private MaintenanceException failure(Rejection why) {
        return failures.ended(why, transport.nodeKey().key());
    }

    @Override
    public void connected(PeerLink link) {
        admitted.complete(link);
    }

    @Override
    public void received(PeerLink link, Message message) {
        if (FrameType.of(message).isAnswer()) {
            answer.complete(message);
        }
    }

    @Override
    public void disconnected(PeerLink link, Rejection rejection) {
        ended.complete(rejection);
    }

    @Override
    public void close() {
        transport.close();
        vertx.close();
    }
}
