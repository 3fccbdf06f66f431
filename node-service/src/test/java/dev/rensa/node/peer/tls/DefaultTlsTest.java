package dev.rensa.node.peer.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.rensa.fixture.Patience;
import dev.rensa.node.peer.DialOutcome;
import dev.rensa.node.peer.PeerNode;
import dev.rensa.node.peer.PeerStatus;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.message.Frames;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.Wire;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Nodes without a certificate authority, against programs without TLS and against a relay that has no node key. */
class DefaultTlsTest {

    private static final Vertx VERTX = Vertx.vertx();
    private static final String SECRET = "only the two nodes may read this";

    /** Its record is longer than any of the handshakes, so a relay can tell it apart. */
    private static final Message LONG =
            new Message.GetHeaders(Collections.nCopies(64, BlockHash.of(SECRET.getBytes(ISO_8859_1))));

    private static final int LONG_BYTES = 64 * BlockHash.LENGTH;
    private static final int TLS_ALERT = 21;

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
    void shouldCloseAConnectionWithoutTls() throws Exception {
        try (Socket plain = new Socket(a.address().host(), a.address().port())) {
            plain.setSoTimeout(Patience.MILLIS);

            plain.getOutputStream().write(Frames.of(new Message.Ping(1)));

            // A TLS record begins with its type, and a frame with the highest byte of its length.
            assertThat(plain.getInputStream().read()).isIn(-1, TLS_ALERT);
        }
        assertThat(a.untold()).isZero();
    }

    @Test
    void shouldGiveUpADialThatIsAnsweredWithoutTls() throws Exception {
        CompletionStage<DialOutcome> dial = a.transport.dial(between.address());

        between.refuseTls();

        assertThat(refusal(dial).reason()).isEqualTo(RejectionReason.TLS_FAILED);
        assertThat(refusal(dial).detail()).contains("the peer does not use TLS");
    }

    @Test
    void shouldKeepALinkThroughAFewKeyUpdatesAndManyRecordsButNotThroughManyUpdates() throws Exception {
        SSLSocket socket = tlsTo(a, "x25519");
        try (Wire peer = new Wire(socket)) {
            peer.shakeHands(3);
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
        SSLSocket socket =
                TlsClient.over(new Socket(node.address().host(), node.address().port()));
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

    private static DialOutcome outcome(CompletionStage<DialOutcome> dial) {
        return dial.toCompletableFuture()
                .orTimeout(Patience.SECONDS, TimeUnit.SECONDS)
                .join();
    }

    private static Rejection refusal(CompletionStage<DialOutcome> dial) {
        return ((DialOutcome.Refused) outcome(dial)).rejection();
    }
}
