package dev.rensa.node.peer.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.rensa.fixture.Patience;
import dev.rensa.node.peer.DialOutcome;
import dev.rensa.node.peer.Handshake;
import dev.rensa.node.peer.PeerNode;
import dev.rensa.node.peer.PeerStatus;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.message.FrameType;
import dev.rensa.node.peer.message.Frames;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.MessageCodec;
import dev.rensa.node.peer.message.Wire;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Nodes without a certificate authority, against older nodes and against a relay that has no node key. */
class DefaultTlsTest {

    private static final Vertx VERTX = Vertx.vertx();
    private static final String SECRET = "only the two nodes may read this";

    /** Its record is longer than any of the handshakes, so a relay can tell it apart. */
    private static final Message LONG =
            new Message.GetHeaders(Collections.nCopies(64, BlockHash.of(SECRET.getBytes(ISO_8859_1))));

    private static final int LONG_BYTES = 64 * BlockHash.LENGTH;

    @AutoClose
    private final PeerNode a = PeerNode.start(VERTX, 1);

    @AutoClose
    private final PeerNode b = PeerNode.start(VERTX, 2);

    @AutoClose
    private final Interceptor between = new Interceptor();

    DefaultTlsTest() throws IOException {}

    @AfterAll
    static void closeVertx() {
        VERTX.close().toCompletionStage().toCompletableFuture().join();
    }

    @Test
    void shouldHideMessagesAndNamesFromARelay() throws Exception {
        Queue<String> seen = new ConcurrentLinkedQueue<>();
        PeerLink toB = linkThroughRelay(record -> {
            seen.add(new String(record, ISO_8859_1));
            return record;
        });

        toB.send(LONG);

        assertThat(b.nextMessage()).isEqualTo(LONG);
        assertThat(String.join("", seen)).hasSizeGreaterThan(LONG_BYTES).doesNotContain(SECRET, "node-1");
        assertThat(a.transport.peers()).extracting(PeerStatus::encrypted).containsExactly(true);
        assertThat(b.transport.peers()).extracting(PeerStatus::encrypted).containsExactly(true);
    }

    @Test
    void shouldEndALinkWithoutBlameWhenARelayChangesAFrame() throws Exception {
        PeerLink toB = linkThroughRelay(record -> {
            if (record.length > LONG_BYTES) {
                record[LONG_BYTES / 2] ^= 1;
            }
            return record;
        });

        toB.send(LONG);

        assertEndsWithoutBlame();
    }

    @Test
    void shouldEndALinkWithoutBlameWhenARelayRepeatsAFrame() throws Exception {
        PeerLink toB = linkThroughRelay(record -> record.length > LONG_BYTES
                ? ByteBuffer.allocate(2 * record.length).put(record).put(record).array()
                : record);

        toB.send(LONG);

        PeerNode.Event first = b.next();
        // The frame itself may be lost with the link, if both records arrive together.
        PeerNode.Event last = first instanceof PeerNode.Event.Received ? b.next() : first;
        assertThat(last).isInstanceOf(PeerNode.Event.Disconnected.class);
    }

    @Test
    void shouldRefuseAPlainLinkThatARelayForces() throws Exception {
        CompletionStage<DialOutcome> dial = a.transport.dial(between.address());
        between.refuseTls();

        try (Wire dialer = between.accept();
                Wire listener = new Wire(b)) {
            listener.send(dialer.payload());
            dialer.send(listener.payload());

            assertThat(listener.goodbye()).isEqualTo(RejectionReason.TLS_FAILED);
            assertThat(dialer.goodbye()).isEqualTo(RejectionReason.TLS_FAILED);
        }
        assertThat(refusal(dial).detail()).contains("knows TLS");
        assertThat(a.untold() + b.untold()).isZero();
    }

    @Test
    void shouldRefuseAPlainLinkWhenTheRelayRemovesTheMarks() throws Exception {
        CompletionStage<DialOutcome> dial = a.transport.dial(between.address());
        between.refuseTls();

        try (Wire dialer = between.accept();
                Wire listener = new Wire(b)) {
            listener.send(unmarked(dialer.payload()));
            dialer.send(unmarked(listener.payload()));
            dialer.send(listener.payload());

            assertThat(refusal(dial).reason()).isEqualTo(RejectionReason.INVALID_NODE_KEY_PROOF);
        }
        assertThat(a.untold() + b.untold()).isZero();
    }

    @Test
    void shouldDialAnOlderNodeAgainWithoutTls() throws Exception {
        CompletionStage<DialOutcome> dial = a.transport.dial(between.address());
        between.refuseTls();

        try (Wire older = between.accept()) {
            Handshake handshake = Wire.handshake(3, false, ChannelBinding.NONE);
            for (byte[] reply : handshake.receive(older.payload()).replies()) {
                older.send(reply);
            }
            assertThat(handshake.receive(older.payload()).complete()).isTrue();
            older.send(new byte[] {(byte) FrameType.WELCOME.number()});

            assertThat(outcome(dial)).isInstanceOf(DialOutcome.Connected.class);
            assertIsPlainLink(older);
        }
    }

    @Test
    void shouldAdmitAnOlderNodeWithoutTls() throws Exception {
        try (Wire older = new Wire(a)) {
            older.shakeHands(3);

            assertIsPlainLink(older);
        }
    }

    @Test
    void shouldRefuseOnlyOlderNodesIfTlsIsRequired() throws Exception {
        try (PeerNode strict = PeerNode.startRequiringTls(VERTX, 4)) {
            assertRefusesOlderNodes(strict);

            assertThat(strict.dial(a)).isEqualTo(new DialOutcome.Connected(a.key()));
            assertThat(b.dial(strict)).isEqualTo(new DialOutcome.Connected(strict.key()));
        }
    }

    @Test
    void shouldKeepALinkThroughAFewKeyUpdatesAndManyRecordsButNotThroughManyUpdates() throws Exception {
        SSLSocket socket = tlsTo(a, "x25519");
        try (Wire peer = new Wire(socket)) {
            peer.shakeHands(Wire.handshake(3, true, ChannelBinding.of(socket.getSession())));
            a.nextConnected();
            // On an established session, this sends a key update and asks for one.
            socket.startHandshake();
            for (byte next : Frames.of(LONG)) {
                peer.write(new byte[] {next});
            }
            assertThat(a.nextMessage()).isEqualTo(LONG);

            // Each has 43 bytes. With the handshake's last record, only the last one exceeds 1,024 bytes.
            for (int updates = 2; updates <= 23; updates++) {
                socket.startHandshake();
            }

            assertThat(a.nextDisconnected().detail()).contains("records without data");
        }
    }

    @Test
    void shouldRefuseAnExpensiveKeyExchange() throws Exception {
        try (SSLSocket socket = tlsTo(a, "ffdhe8192")) {
            assertThatIOException().isThrownBy(socket::startHandshake);
        }
    }

    private static SSLSocket tlsTo(PeerNode node, String group) throws Exception {
        SSLContext context = SSLContext.getInstance(TlsSessions.VERSION);
        context.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
        SSLSocket socket = (SSLSocket) context.getSocketFactory()
                .createSocket(node.address().host(), node.address().port());
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setNamedGroups(new String[] {group});
        socket.setSSLParameters(parameters);
        return socket;
    }

    /** Another client's TLS library may check more of the certificate than the JDK does here. */
    @Test
    void shouldShowAValidSelfSignedCertificate() throws Exception {
        X509Certificate certificate = new ThrowawayKey().getCertificateChain("")[0];

        certificate.verify(certificate.getPublicKey());
        certificate.checkValidity();
        assertThat(certificate.getVersion()).isEqualTo(3);
    }

    static void assertRefusesOlderNodes(PeerNode node) throws IOException {
        try (Wire older = new Wire(node)) {
            older.send(Wire.handshake(3).greeting());

            assertThat(older.goodbye()).isEqualTo(RejectionReason.TLS_FAILED);
            older.expectEnd();
        }
        try (Interceptor older = new Interceptor()) {
            CompletionStage<DialOutcome> dial = node.transport.dial(older.address());
            older.refuseTls();

            assertThat(refusal(dial).detail()).contains("the peer does not use TLS");
        }
        assertThat(node.untold()).isZero();
    }

    private PeerLink linkThroughRelay(UnaryOperator<byte[]> change) throws Exception {
        CompletionStage<DialOutcome> dial = a.transport.dial(between.address());
        between.relay(b.address(), change);
        assertThat(outcome(dial)).isEqualTo(new DialOutcome.Connected(b.key()));
        b.nextConnected();
        return a.nextConnected();
    }

    private void assertEndsWithoutBlame() throws InterruptedException {
        assertThat(b.nextDisconnected().reason()).isEqualTo(RejectionReason.TLS_FAILED);
        a.nextDisconnected();
        assertThat(a.dial(b)).isEqualTo(new DialOutcome.Connected(b.key()));
        assertThat(b.transport.peers()).extracting(PeerStatus::score).containsExactly(0);
    }

    private void assertIsPlainLink(Wire older) throws Exception {
        a.nextConnected();
        older.send(MessageCodec.encode(new Message.GetHeaders(List.of())));
        assertThat(a.nextMessage()).isEqualTo(new Message.GetHeaders(List.of()));
        assertThat(a.transport.peers()).extracting(PeerStatus::encrypted).containsExactly(false);
    }

    private static byte[] unmarked(byte[] hello) {
        return new String(hello, ISO_8859_1).replace("RNSA-TLS", "whatever").getBytes(ISO_8859_1);
    }

    private static DialOutcome outcome(CompletionStage<DialOutcome> dial) {
        return dial.toCompletableFuture()
                .orTimeout(Patience.SECONDS, TimeUnit.SECONDS)
                .join();
    }

    private static Rejection refusal(CompletionStage<DialOutcome> dial) {
        return ((DialOutcome.Refused) outcome(dial)).rejection();
    }
}
