package dev.rensa.node.peer.message;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.fixture.Patience;
import dev.rensa.node.peer.Handshake;
import dev.rensa.node.peer.NodeIdentity;
import dev.rensa.node.peer.PeerNode;
import dev.rensa.node.peer.link.PeerInfo;
import dev.rensa.node.peer.tls.TlsClient;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.protocol.work.Work;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.Optional;
import javax.net.ssl.SSLSocket;

/** A TLS connection to a node, on which a test sends frames or arbitrary bytes. */
public final class Wire implements AutoCloseable {

    private final SSLSocket socket;
    private final DataInputStream in;

    public Wire(PeerNode node) throws IOException {
        this(TlsClient.over(new Socket(InetAddress.getLoopbackAddress(), node.transport.listenPort())));
    }

    public Wire(SSLSocket socket) throws IOException {
        this.socket = socket;
        socket.setSoTimeout(Patience.MILLIS);
        socket.setTcpNoDelay(true);
        socket.startHandshake();
        in = new DataInputStream(socket.getInputStream());
    }

    /** What this wire does not read stays with the node, because the system does not enlarge its buffer. */
    public static Wire withSmallBuffer(PeerNode node) throws IOException {
        Socket socket = new Socket();
        socket.setReceiveBufferSize(256 << 10);
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), node.transport.listenPort()));
        return new Wire(TlsClient.over(socket));
    }

    public void shakeHands(int key) throws IOException {
        shakeHands(handshake(key));
    }

    public void shakeHands(Handshake handshake) throws IOException {
        send(handshake.greeting());
        handshake.receive(payload());
        send(handshake.receive(payload()).replies().getFirst());
        assertThat(handshake.receive(payload()).complete()).isTrue();
    }

    public RejectionReason handshakeEndsWith(int key) throws IOException {
        Handshake handshake = handshake(key);
        send(handshake.greeting());
        handshake.receive(payload());
        send(handshake.receive(payload()).replies().getFirst());
        return goodbye();
    }

    public void send(byte[] payload) throws IOException {
        write(Frames.of(payload));
    }

    public void write(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
    }

    public byte[] payload() throws IOException {
        return in.readNBytes(in.readInt());
    }

    /** Why the node hangs up; pings before that are skipped. */
    public RejectionReason goodbye() throws IOException {
        for (Message message = MessageCodec.decode(payload()); ; message = MessageCodec.decode(payload())) {
            if (message instanceof Message.Goodbye(RejectionReason reason)) {
                return reason;
            }
            assertThat(message).isInstanceOfAny(Message.Ping.class, Message.GetBodies.class);
        }
    }

    public void expectEnd() throws IOException {
        try {
            assertThat(in.read()).isEqualTo(-1);
        } catch (EOFException | SocketException e) {
            // A reset is an end too.
        }
    }

    /** Takes up to so many bytes of the stream; what was taken. */
    public int take(int most) throws IOException {
        int taken = in.read(new byte[most]);
        if (taken < 0) {
            throw new EOFException("the node hung up");
        }
        return taken;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    public static byte[] head(FrameType type, int length) {
        return new ByteWriter(FrameBuffer.HEAD_BYTES)
                .writeU31(length)
                .writeU8(type.number())
                .toBytes();
    }

    /** The handshake of a visitor, from which a node expects no signs of life (P-30). */
    public Handshake handshake(int key) throws IOException {
        return handshake(key, PeerInfo.VISITOR_AGENT);
    }

    public Handshake handshake(int key, String agent) throws IOException {
        byte[] binding = TlsClient.binding(socket);
        NodeIdentity identity = PeerNode.identity(key);
        LocalTip tip = new LocalTip(0, PeerNode.NETWORK, Work.ZERO);
        Hello hello =
                new Hello(PeerNode.NETWORK, identity.nodeKey(), Hash.ZERO, 0, Optional.empty(), "wire", agent, tip);
        return new Handshake(identity, true, hello, binding, _ -> Optional.empty(), _ -> Optional.empty());
    }
}
