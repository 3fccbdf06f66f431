package dev.rensa.node.peer;

import dev.rensa.node.peer.link.LinkWatch;
import dev.rensa.node.peer.link.PeerInfo;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.link.WakeUps;
import dev.rensa.node.peer.message.FrameType;
import dev.rensa.node.peer.message.Frames;
import dev.rensa.node.peer.message.Hello;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.MessageCodec;
import dev.rensa.node.peer.message.PeerAddress;
import dev.rensa.node.peer.tls.TlsFailures;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One TCP connection: its handshake, its liveness and its end. Incoming bytes are split into frames on the connection's
 * event loop, and {@link MessageDelivery} takes these to the writer. Mutable state belongs to the event loop unless said
 * otherwise; the methods of {@link PeerLink} may be called from any thread.
 */
final class PeerConnection implements PeerLink, MessageDelivery.Receiver {

    /** How long a closing connection waits for the peer to read, including the goodbye. It is then cut. */
    private static final long GOODBYE_MILLIS = 500;

    /**
     * The fraction of the silence timeout after which a peer that reads nothing is disconnected while others wait for
     * responses.
     */
    private static final int CROWDED_PART = 8;

    private static final double NANOS_PER_MILLI = 1e6;

    private final ConnectionScope scope;
    private final NetSocket socket;
    private final Context context;
    private final boolean dialed;
    private final PeerAddress remoteAddress;
    private final Handshake handshake;
    private final InboundFrames inboundFrames;
    private final OutgoingQueue outgoing;
    private final PendingRequests requests = new PendingRequests();
    private final MessageDelivery delivery;
    private final Heartbeat heartbeat;
    private final LinkWatch watch;
    private final ReadPace pace;
    private final CompletableFuture<DialOutcome> decided = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    private long handshakeTimer = -1;
    private long livenessTimer = -1;

    private final CloseReason closeReason = new CloseReason();

    private volatile long bytesIn;
    private volatile @Nullable PeerInfo info;
    private volatile long connectedSinceMillis;
    private volatile long connectedSinceNanos;

    /** Takes an open connection; {@code binding} is unique to its TLS session. */
    PeerConnection(
            ConnectionScope scope, NetSocket socket, Context context, ConnectionPurpose purpose, byte[] binding) {
        this.scope = scope;
        this.socket = socket;
        this.context = context;
        this.dialed = purpose != ConnectionPurpose.ACCEPTED;
        this.remoteAddress = ConnectionScope.addressOf(socket);
        PeerLimits limits = scope.limits();
        this.watch =
                new LinkWatch(TimeUnit.NANOSECONDS.toMillis(scope.nanoTime().getAsLong()));
        this.outgoing = new OutgoingQueue(
                socket, limits.writeQueueBytes(), scope.sendBudget(), scope.traffic(), scope.nanoTime(), watch);
        this.inboundFrames =
                new InboundFrames(socket, context, scope, requests, closeReason, this::receive, this::misbehaved);
        this.delivery = new MessageDelivery(scope, requests, outgoing::hasRoom, this);
        this.heartbeat = new Heartbeat(limits, scope.clock(), scope.nanoTime());
        this.pace = new ReadPace(
                (long) (limits.silenceMillis() * NANOS_PER_MILLI / CROWDED_PART),
                scope.nanoTime().getAsLong());
        this.handshake = scope.handshake(this, purpose, remoteAddress, binding);
    }

    /**
     * Begins; to be called on the event loop, before a byte can have arrived.
     *
     * @param openMillis how long the connection has been open, which TLS took
     */
    void start(long openMillis) {
        ArrivingBytes.report(socket, watch::heard);
        socket.handler(this::onBytes);
        socket.exceptionHandler(this::onFailure);
        socket.closeHandler(_ -> onClosed());
        handshakeTimer = scope.vertx()
                .setTimer(
                        Math.max(1, scope.limits().handshakeTimeoutMillis() - openMillis),
                        _ -> close(new Rejection(
                                RejectionReason.TIMED_OUT,
                                "the handshake took longer than "
                                        + scope.limits().handshakeTimeoutMillis() + " ms")));
        if (dialed) {
            sendPayload(handshake.greeting());
        }
    }

    /** The result of the dial. */
    CompletionStage<DialOutcome> outcome() {
        return decided;
    }

    /** Completes when the socket is closed. */
    CompletableFuture<Void> ended() {
        return ended;
    }

    boolean isClosing() {
        return closeReason.hasBegun();
    }

    long ageMillis() {
        return (long) ((scope.nanoTime().getAsLong() - connectedSinceNanos) / NANOS_PER_MILLI);
    }

    PeerStatus status() {
        return new PeerStatus(
                info(),
                connectedSinceMillis,
                heartbeat.latencyMillis(),
                bytesIn,
                outgoing.sentBytes(),
                outgoing.queuedBytes(),
                scope.bans().scoreOf(key()).points());
    }

    @Override
    public PeerInfo info() {
        PeerInfo known = info;
        if (known == null) {
            throw new IllegalStateException("peer information is not available before the handshake");
        }
        return known;
    }

    @Override
    public boolean send(Message message) {
        if (closeReason.hasBegun()) {
            return false;
        }
        byte[] frame = Frames.of(message);
        requests.asked(message);
        boolean queued = FrameType.of(message).isAnswer() ? outgoing.offerAnswer(frame) : outgoing.offer(frame);
        if (!queued) {
            requests.withdrawn(message);
        }
        return queued;
    }

    @Override
    public long queuedBytes() {
        return outgoing.queuedBytes();
    }

    @Override
    public boolean hasRoomForAnswers() {
        return outgoing.hasRoom();
    }

    @Override
    public boolean isPaused() {
        return inboundFrames.isPaused();
    }

    @Override
    public long millisSinceDelivery() {
        return inboundFrames.millisSinceDelivery();
    }

    @Override
    public boolean isAlive() {
        return !watch.isDead();
    }

    @Override
    public OptionalLong clockAheadMillis() {
        return heartbeat.clockAheadMillis();
    }

    @Override
    public void disconnect(Rejection rejection) {
        delivery.end();
        close(rejection);
    }

    @Override
    public void penalise(int points, Rejection rejection) {
        if (scope.bans().scoreOf(key()).add(points)) {
            scope.bans().ban(key());
            scope.log().warn(() -> "temporarily banned node " + key() + " (" + remoteAddress + "): " + rejection);
            disconnect(rejection);
        }
    }

    /** Stops delivering messages. Called on the writer thread when the disconnect is reported. */
    void endDelivery() {
        delivery.end();
    }

    private void onBytes(Buffer buffer) {
        heartbeat.heard();
        countIn(buffer.length());
        if (!closeReason.hasBegun()) {
            WakeUps.together(
                    () -> inboundFrames.append(buffer.getBytes()), task -> context.runOnContext(_ -> task.run()));
        }
    }

    /** Only the event loop writes the counter; it is volatile for readers. */
    @SuppressWarnings("NonAtomicVolatileUpdate")
    private void countIn(int length) {
        bytesIn += length;
    }

    private void receive(InboundFrames.Incoming frame) {
        watch.received(frame.type());
        scope.traffic().received(frame.type(), frame.payload().length);
        if (closeReason.hasBegun()) {
            frame.done();
        } else if (info == null) {
            frame.done();
            receiveInHandshake(frame.type(), frame.payload());
        } else if (frame.type() == FrameType.PING || frame.type() == FrameType.PONG) {
            // Answered before anything that is in flight, so that the latency is the network's and not the writer's.
            frame.done();
            beat(MessageCodec.decode(frame.payload()));
        } else {
            delivery.accept(frame);
        }
    }

    private void beat(Message message) {
        if (!heartbeat.allowsBeat()) {
            misbehaved(new Rejection(RejectionReason.UNEXPECTED_MESSAGE, "the peer sent a flood of pings or pongs"));
        } else if (message instanceof Message.Ping ping) {
            heartbeat.answer(ping).ifPresent(pong -> outgoing.offer(Frames.of(pong)));
        } else if (message instanceof Message.Pong pong) {
            heartbeat.answered(pong);
        }
    }

    private void receiveInHandshake(FrameType type, byte[] payload) {
        if (type == FrameType.GOODBYE) {
            closeSilently(closeReason.farewell(MessageCodec.decode(payload)));
            return;
        }
        Handshake.Step step = handshake.receive(payload);
        step.replies().forEach(this::sendPayload);
        if (step.refusal().isPresent()) {
            refuse(step.refusal().get());
        } else if (step.complete()) {
            becomeLink();
        }
    }

    private void becomeLink() {
        Hello their = handshake.their();
        if (their == null) {
            throw new IllegalStateException("a handshake is complete only after both hellos");
        }
        info = scope.infoOf(their, dialed, remoteAddress);
        connectedSinceMillis = scope.clock().millis();
        connectedSinceNanos = scope.nanoTime().getAsLong();
        Runnable welcome = dialed ? () -> {} : () -> sendPayload(Handshake.welcome());
        Optional<Rejection> refusal = scope.links().admit(this, welcome);
        if (refusal.isPresent()) {
            close(refusal.get());
            return;
        }
        inboundFrames.endHandshake();
        scope.vertx().cancelTimer(handshakeTimer);
        livenessTimer = scope.vertx().setPeriodic(Heartbeat.checkMillis(scope.limits()), _ -> checkLiveness());
        checkLiveness();
        decide(new DialOutcome.Connected(key()));
    }

    @Override
    public void received(Message message) {
        scope.events().received(this, message);
    }

    @Override
    public void saidGoodbye(Message goodbye) {
        Rejection said = closeReason.farewell(goodbye);
        context.runOnContext(_ -> closeSilently(said));
    }

    @Override
    public void sentMalformed(Rejection rejection) {
        context.runOnContext(_ -> misbehaved(rejection));
    }

    private void checkLiveness() {
        long now = scope.nanoTime().getAsLong();
        long stalled = outgoing.stalledNanos(now);
        boolean tooSlow = pace.isTooSlow(now, outgoing.isCrowded(), outgoing.sentBytes(), outgoing.queuedBytes());
        if (inboundFrames.isPaused()) {
            heartbeat.heard();
            watch.heard();
        }
        watch.check(TimeUnit.NANOSECONDS.toMillis(now), (long)
                heartbeat.latencyMillis().orElse(0));
        if (watch.shouldClose() && hasSignsOfLife()) {
            timeOut("did not react for at least " + LinkWatch.DEAD_MILLIS + " ms");
        } else if (heartbeat.isSilent()) {
            timeOut("sent nothing for " + scope.limits().silenceMillis() + " ms");
        } else if (heartbeat.isStalled(stalled)) {
            timeOut("read nothing for " + scope.limits().silenceMillis() + " ms");
        } else if (tooSlow) {
            timeOut("reads too slowly while other peers wait for responses");
        } else if (inboundFrames.isOverdue(now)) {
            timeOut("sends a large message too slowly while other peers wait");
        } else {
            heartbeat.due().ifPresent(this::send);
            if (watch.owesSignOfLife() && hasSignsOfLife()) {
                send(LinkWatch.SIGN_OF_LIFE);
            }
        }
    }

    /** P-30: a visit has none, so its silence can also mean that a long message is still on its way. */
    private boolean hasSignsOfLife() {
        return !info().isVisitor() && !scope.config().agent().equals(PeerInfo.VISITOR_AGENT);
    }

    private void timeOut(String what) {
        close(new Rejection(RejectionReason.TIMED_OUT, "the peer " + what));
    }

    /**
     * P-4: a protocol violation counts against the key of an authenticated peer, and otherwise against the address.
     */
    private void misbehaved(Rejection rejection) {
        if (info == null || !isLinked()) {
            refuse(rejection);
        } else if (rejection.reason() == RejectionReason.UNKNOWN_VERSION) {
            disconnect(rejection);
        } else {
            penalise(MisbehaviourScore.LIMIT, rejection);
        }
    }

    private boolean isLinked() {
        return livenessTimer >= 0;
    }

    private void refuse(Rejection rejection) {
        scope.noteRefusal(rejection, remoteAddress, !dialed);
        close(rejection);
    }

    /** Says goodbye and closes, at once or when the peer has read it. Any thread. */
    private void close(Rejection rejection) {
        if (closeReason.begin(rejection)) {
            byte[] goodbye = Frames.of(new Message.Goodbye(rejection.reason()));
            if (outgoing.offer(goodbye, socket::close)) {
                scope.vertx().setTimer(GOODBYE_MILLIS, _ -> outgoing.abandon());
            } else {
                outgoing.abandon();
            }
        }
    }

    private void closeSilently(Rejection rejection) {
        if (closeReason.begin(rejection)) {
            socket.close();
            scope.vertx().setTimer(GOODBYE_MILLIS, _ -> outgoing.abandon());
        }
    }

    /** P-16: a flood inside TLS counts against the address, because keys cost nothing. */
    private void onFailure(Throwable failure) {
        if (!dialed && TlsFailures.isFlood(failure)) {
            scope.bans().badHandshake(remoteAddress.host());
        }
        closeSilently(TlsFailures.explain(failure));
    }

    private void onClosed() {
        closeReason.closed();
        inboundFrames.close();
        scope.vertx().cancelTimer(handshakeTimer);
        scope.vertx().cancelTimer(livenessTimer);
        decide(new DialOutcome.Refused(closeReason.why(), handshake.provenKey()));
        if (info != null) {
            // The disconnect is reported after the messages that were received before it.
            delivery.closeThen(() -> scope.links().remove(this, closeReason.why()));
        }
        ended.complete(null);
    }

    private void decide(DialOutcome outcome) {
        if (dialed) {
            handshake.provenKey().ifPresent(key -> scope.links().endDial(key, this));
        }
        decided.complete(outcome);
    }

    private void sendPayload(byte[] payload) {
        outgoing.offer(Frames.of(payload));
    }
}
