package dev.rensa.node.peer;

import dev.rensa.node.peer.link.PeerEvents;
import dev.rensa.node.peer.link.PeerInfo;
import dev.rensa.node.peer.message.Hello;
import dev.rensa.node.peer.message.LocalTip;
import dev.rensa.node.peer.message.PeerAddress;
import dev.rensa.protocol.crypto.Bytes32;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.verdict.Fault;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.limit.RateLimitedLog;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetSocket;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The state that all connections of a node share. */
record ConnectionScope(
        Vertx vertx,
        PeerTransportConfig config,
        NodeIdentity identity,
        Supplier<LocalTip> tip,
        IntSupplier listenPort,
        InstantSource clock,
        LongSupplier nanoTime,
        LinkTable links,
        BanList bans,
        PeerEvents events,
        Executor decoders,
        ReceiveBudget receiveBudget,
        SendBudget sendBudget,
        Traffic traffic,
        RateLimitedLog log) {

    private static final SecureRandom RANDOM = new SecureRandom();

    PeerLimits limits() {
        return config.limits();
    }

    /**
     * A handshake with a fresh challenge.
     *
     * @param binding what is unique to the TLS session
     */
    Handshake handshake(PeerConnection link, ConnectionPurpose purpose, PeerAddress remote, byte[] binding) {
        byte[] challenge = new byte[Bytes32.LENGTH];
        RANDOM.nextBytes(challenge);
        Hello own = new Hello(
                config.network(),
                identity.nodeKey(),
                Hash.of(challenge),
                config.isReachableFrom(remote.host()) ? listenPort.getAsInt() : 0,
                config.advertisedHost(),
                config.name(),
                config.agent(),
                tip.get());
        return new Handshake(
                identity,
                purpose != ConnectionPurpose.ACCEPTED,
                own,
                binding,
                hello -> check(hello, purpose, remote),
                key -> purpose == ConnectionPurpose.FEELER && !links.isReserved(key)
                        ? Optional.of(LinkTable.enough())
                        : links.checkProven(key, link));
    }

    PeerInfo infoOf(Hello hello, boolean dialed, PeerAddress remote) {
        Optional<PeerAddress> listenAddress = hello.listenPort() == 0
                ? Optional.empty()
                : Optional.of(new PeerAddress(hello.listenHost().orElse(remote.host()), hello.listenPort()));
        return new PeerInfo(
                hello.nodeKey(),
                hello.name(),
                hello.agent(),
                dialed,
                remote,
                listenAddress,
                hello.tip().height(),
                hello.tip().hash(),
                hello.tip().work());
    }

    /**
     * P-7 and P-8 of docs/internals/protocol-peers.md: the peer must have the same network and group, must not be this
     * node, and must be on the allow-list if one is set.
     */
    private Optional<Rejection> check(Hello hello, ConnectionPurpose purpose, PeerAddress remote) {
        boolean isGuest =
                purpose == ConnectionPurpose.ACCEPTED && config.ungrouped().equals(Optional.of(hello.network()));
        if (!isGuest && !hello.network().equals(config.network())) {
            String detail = remote + " belongs to network " + hello.network() + ", this node to " + config.network()
                    + "; they differ in their genesis or in rensa.peer.group";
            log.info(() -> "refused a node of another network: " + detail);
            return Optional.of(new Rejection(RejectionReason.WRONG_GENESIS, detail));
        }
        if (hello.nodeKey().equals(identity.nodeKey())) {
            return Optional.of(new Rejection(RejectionReason.SELF_CONNECTION, remote + " is this node itself"));
        }
        if (!config.allowedKeys().isEmpty() && !config.allowedKeys().contains(hello.nodeKey())) {
            return Optional.of(new Rejection(
                    RejectionReason.NODE_KEY_NOT_ALLOWED,
                    "node key " + hello.nodeKey() + " is not on this node's allow-list"));
        }
        return Optional.empty();
    }

    /**
     * Counts protocol violations by an unauthenticated peer. Another network, another version and being dialled by
     * mistake are not violations.
     *
     * @param came whether the connection is inbound
     */
    void noteRefusal(Rejection rejection, PeerAddress remote, boolean came) {
        RejectionReason reason = rejection.reason();
        if (reason.fault() == Fault.SENDER
                && reason != RejectionReason.WRONG_GENESIS
                && reason != RejectionReason.PROTOCOL_VERSION_MISMATCH) {
            if (came) {
                bans.badHandshake(remote.host());
            }
            log.warn(() -> "refused a handshake with " + remote + ": " + rejection);
        }
    }

    /** The remote address of a TCP connection, without the zone. */
    static PeerAddress addressOf(NetSocket socket) {
        return new PeerAddress(
                PeerAddress.withoutZone(socket.remoteAddress().hostAddress()),
                socket.remoteAddress().port());
    }
}
