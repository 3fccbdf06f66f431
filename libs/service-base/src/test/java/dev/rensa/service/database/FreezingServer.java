package dev.rensa.service.database;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import javax.net.ssl.SSLContext;

/** A relay with TLS in front of a PostgreSQL server. When frozen, it accepts connections, and reads and sends nothing. */
final class FreezingServer implements AutoCloseable {

    /** How far a new connection gets while the server is frozen. */
    enum Stage {
        BEFORE_TLS,
        IN_TLS,
        IN_LOGIN
    }

    private static final int TLS_REQUEST_BYTES = 8;

    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final CountDownLatch held = new CountDownLatch(1);
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile Stage frozen;

    private interface Work {
        void run() throws IOException, InterruptedException;
    }

    FreezingServer(int port, SSLContext tls) throws IOException {
        start(() -> {
            while (true) {
                Socket client = listener.accept();
                sockets.add(client);
                start(() -> serve(client, port, tls));
            }
        });
    }

    String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    void freeze(Stage stage) {
        frozen = stage;
    }

    /** The connections that it has accepted. */
    long accepted() {
        return sockets.stream()
                .filter(each -> each.getLocalPort() == listener.getLocalPort())
                .count();
    }

    /** Whether the frozen server has held back some bytes of an open connection. */
    boolean holdsBytes() {
        return held.getCount() == 0;
    }

    private void serve(Socket client, int port, SSLContext tls) throws IOException {
        client.getInputStream().readNBytes(TLS_REQUEST_BYTES);
        if (frozen == Stage.BEFORE_TLS) {
            return;
        }
        client.getOutputStream().write('S');
        if (frozen == Stage.IN_TLS) {
            return;
        }
        Socket secure = tls.getSocketFactory().createSocket(client, null, true);
        Socket server = new Socket(InetAddress.getLoopbackAddress(), port);
        sockets.add(server);
        start(() -> copy(secure, server));
        start(() -> copy(server, secure));
    }

    private void copy(Socket from, Socket to) throws IOException, InterruptedException {
        byte[] buffer = new byte[8192];
        for (int count; (count = from.getInputStream().read(buffer)) >= 0; ) {
            if (frozen != null) {
                held.countDown();
                closed.await();
            }
            to.getOutputStream().write(buffer, 0, count);
        }
        if (frozen == null) {
            to.close();
        }
    }

    private static void start(Work work) {
        Thread.ofPlatform().daemon().start(() -> {
            try {
                work.run();
            } catch (IOException | InterruptedException _) {
                // One side has closed the connection.
            }
        });
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (Socket socket : sockets) {
            socket.close();
        }
        closed.countDown();
    }
}
