package dev.rensa.node.simulation;

import dev.rensa.node.peer.PeerLimits;
import dev.rensa.node.peer.link.LinkWatch;
import dev.rensa.node.peer.link.PeerInfo;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.message.FrameType;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.MessageCodec;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** One TCP connection: what is sent arrives in order and after a while, or the connection breaks or dies. */
final class Connection {

    private static final Rejection BROKEN = new Rejection(RejectionReason.UNREACHABLE, "the connection broke");

    private final World world;
    private final End dialer;
    private final End listener;
    private boolean open = true;
    private boolean isWatched;

    /** Whether the wire has changed, added or dropped a message. Neither end is to blame for what follows. */
    private boolean isTampered;

    Connection(World world, SimulatedNode dialer, SimulatedNode listener) {
        this.world = world;
        // Each says what it has now; by the time the other hears it, it may have more.
        this.dialer = new End(dialer, listener, true);
        this.listener = new End(listener, dialer, false);
        this.dialer.connect();
        this.listener.connect();
    }

    boolean joins(SimulatedNode a, SimulatedNode b) {
        return (dialer.owner == a && listener.owner == b) || (dialer.owner == b && listener.owner == a);
    }

    boolean touches(SimulatedNode node) {
        return dialer.owner == node || listener.owner == node;
    }

    SimulatedNode dialer() {
        return dialer.owner;
    }

    SimulatedNode listener() {
        return listener.owner;
    }

    boolean isOpen() {
        return open;
    }

    /** Whether nobody believes in it any more. */
    boolean isForgotten() {
        return !open && !dialer.isBelievedIn() && !listener.isBelievedIn();
    }

    void breakDown() {
        if (open) {
            open = false;
            dialer.inflow.end();
            listener.inflow.end();
            dialer.notice(BROKEN);
            listener.notice(BROKEN);
        }
    }

    /** Nothing passes any more, and neither end is told. */
    void dieSilently() {
        dialer.inflow.end();
        listener.inflow.end();
        watch();
    }

    void trickleFrom(SimulatedNode sender, long pauseMillis) {
        (dialer.owner == sender ? listener : dialer).inflow.trickle(pauseMillis);
        watch();
    }

    /** Begins the checks of the transport. A perfect link needs none, which keeps long stories cheap. */
    void watch() {
        if (!isWatched) {
            isWatched = true;
            dialer.check(1);
            listener.check(1);
        }
    }

    /** One side of the connection. */
    final class End implements PeerLink {
        private final SimulatedNode owner;
        private final SimulatedNode remote;
        private final int ownerLife;
        private final PeerInfo info;
        private final LinkWatch watch;
        private final Inflow inflow;
        private long heardMillis;
        private long readyAtMillis;
        private boolean told;
        private boolean gone;

        End(SimulatedNode owner, SimulatedNode remote, boolean outbound) {
            this.owner = owner;
            this.remote = remote;
            this.ownerLife = owner.life();
            this.info = remote.introduction(outbound);
            this.watch = new LinkWatch(world.schedule().nowMillis());
            this.inflow = new Inflow(world.schedule(), world.network().lineTo(owner), this::heard, this::receive);
        }

        private void heard() {
            heardMillis = world.schedule().nowMillis();
            watch.heard();
        }

        /** What {@code PeerConnection} does each second. */
        private void check(long count) {
            long now = world.schedule().nowMillis();
            long watchedMillis = count * LinkWatch.CHECK_MILLIS;
            watch.check(now, 2 * latencyMillis());
            if (watch.shouldClose()
                    || Math.min(watchedMillis, now - heardMillis) > PeerLimits.DEFAULT.silenceMillis()) {
                disconnect(BROKEN);
            } else if (watchedMillis % PeerLimits.DEFAULT.pingIntervalMillis() == 0) {
                otherEnd().expect(new Message.Ping(count), 0);
            } else if (watch.owesSignOfLife()) {
                otherEnd().expect(LinkWatch.SIGN_OF_LIFE, 0);
            }
            world.schedule().after(LinkWatch.CHECK_MILLIS, () -> {
                if (open) {
                    check(count + 1);
                }
            });
        }

        @Override
        public boolean isAlive() {
            return !watch.isDead();
        }

        @Override
        public long millisSinceDelivery() {
            return inflow.millisSinceDelivery();
        }

        private void connect() {
            readyAtMillis = world.schedule().nowMillis() + latencyMillis();
            at(readyAtMillis, () -> {
                if (open && isOwnerAlive()) {
                    told = true;
                    owner.run(() -> owner.events().connected(this));
                }
            });
        }

        private boolean isBelievedIn() {
            return told && !gone && isOwnerAlive();
        }

        private boolean isOwnerAlive() {
            return owner.isUp() && owner.life() == ownerLife;
        }

        private void notice(Rejection why) {
            world.schedule().after(latencyMillis(), () -> {
                if (isBelievedIn()) {
                    gone = true;
                    owner.run(() -> owner.events().disconnected(this, why));
                }
            });
        }

        private long latencyMillis() {
            return world.network().latencyMillis(owner, remote);
        }

        private End otherEnd() {
            return this == dialer ? listener : dialer;
        }

        @Override
        public PeerInfo info() {
            return info;
        }

        @Override
        public boolean send(Message message) {
            owner.releaseVotes();
            if (!open || world.network().isFull()) {
                return false;
            }
            if (message instanceof Message.AnnounceTip && owner.isHonest()) {
                world.observer().checkWork(owner);
            }
            world.traffic().sent(message);
            Optional<Message> sent = owner.mischief().alter(message, remote);
            sent.map(this::carry)
                    .orElse(List.of())
                    .forEach(m -> otherEnd().expect(m, owner.mischief().delayMillis()));
            owner.mischief().besides(message).forEach(m -> otherEnd().expect(m, 0));
            if (owner.mischief().hangsUp()) {
                at(world.schedule().nowMillis() + latencyMillis(), Connection.this::breakDown);
            }
            return true;
        }

        private List<Message> carry(Message message) {
            List<Message> carried = world.network().wire().carry(message, owner, remote);
            isTampered |= !carried.equals(List.of(message));
            return carried;
        }

        @Override
        public boolean isPaused() {
            return false;
        }

        @Override
        public OptionalLong clockAheadMillis() {
            return OptionalLong.of(remote.skewMillis()
                    - owner.skewMillis()
                    + world.network().wire().pingErrorMillis());
        }

        @Override
        public long queuedBytes() {
            return 0;
        }

        /** Lets a message arrive, behind all that were sent before it. */
        private void expect(Message message, long additionalMillis) {
            long now = world.schedule().nowMillis();
            readyAtMillis = Math.max(readyAtMillis, now + latencyMillis() + additionalMillis);
            otherEnd().watch.sent(FrameType.of(message), MessageCodec.expectedBytes(message));
            at(readyAtMillis, () -> inflow.add(message));
        }

        private void receive(Message message) {
            watch.received(FrameType.of(message));
            if (message instanceof Message.Ping(long token)) {
                otherEnd().expect(new Message.Pong(token), 0);
            } else if (!(message instanceof Message.Pong) && isBelievedIn()) {
                world.trace().add(remote + ">" + owner + " " + Words.of(message));
                world.observer().delivered(owner, message);
                owner.run(() -> owner.events().received(this, owner.mischief().hear(message)));
            }
        }

        private void at(long millis, Runnable task) {
            world.schedule().after(millis - world.schedule().nowMillis(), task);
        }

        @Override
        public void disconnect(Rejection rejection) {
            world.trace().add(owner + " leaves " + remote + ": " + rejection.reason());
            breakDown();
        }

        @Override
        public void penalise(int points, Rejection rejection) {
            world.trace().add(owner + " blames " + remote + " " + points + ": " + rejection);
            if (isTampered) {
                breakDown();
            } else {
                world.network().penalised(owner, remote, points, rejection);
            }
        }
    }
}
