package dev.rensa.node.peer.tls;

import dev.rensa.fixture.Patience;
import dev.rensa.node.peer.message.Frames;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.PeerAddress;
import dev.rensa.protocol.verdict.RejectionReason;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.function.UnaryOperator;

/** A listener on loopback with which a test plays a program without TLS, or a relay between two nodes. */
final class Interceptor implements AutoCloseable {

    private static final int RECORD_HEAD_BYTES = 5;

    private final ServerSocket server = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());

    Interceptor() throws IOException {
        server.setSoTimeout(Patience.MILLIS);
    }

    PeerAddress address() {
        return new PeerAddress("127.0.0.1", server.getLocalPort());
    }

    /** Answers the next connection's TLS with a frame in plain text. */
    void refuseTls() throws IOException {
        try (Socket socket = server.accept()) {
            socket.setSoTimeout(Patience.MILLIS);
            record(socket);
            socket.getOutputStream().write(Frames.of(new Message.Goodbye(RejectionReason.TLS_FAILED)));
        }
    }

    /** Passes the TLS records of the next connection on. Those of the dialer go through a function. */
    void relay(PeerAddress to, UnaryOperator<byte[]> change) throws IOException {
        Socket dialer = server.accept();
        Socket listener = new Socket(to.host(), to.port());
        Thread.ofPlatform().daemon().start(() -> pass(dialer, listener, change));
        Thread.ofPlatform().daemon().start(() -> pass(listener, dialer, UnaryOperator.identity()));
    }

    private static void pass(Socket from, Socket to, UnaryOperator<byte[]> change) {
        try (from;
                to) {
            while (true) {
                to.getOutputStream().write(change.apply(record(from)));
            }
        } catch (IOException _) {
            // One side has ended the connection, and now the other one sees that.
        }
    }

    private static byte[] record(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        byte[] head = new byte[RECORD_HEAD_BYTES];
        in.readFully(head);
        byte[] body = in.readNBytes(ByteBuffer.wrap(head).getChar(RECORD_HEAD_BYTES - Character.BYTES));
        return ByteBuffer.allocate(head.length + body.length)
                .put(head)
                .put(body)
                .array();
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
