package dev.rensa.network.line;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.util.Arrays;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;

/** Carries the bytes of one TCP connection over the lines of its two machines. Thread-safe. */
final class RelayedConnection implements AutoCloseable {

    private static final int PIECE_BYTES = 8_192;

    private final Socket dialer;
    private final Socket listener;
    private volatile boolean isDead;

    RelayedConnection(Socket dialer, Socket listener) {
        this.dialer = dialer;
        this.listener = listener;
    }

    void start(Line toDialer, Line toListener) {
        Thread.ofPlatform().daemon().start(() -> carry(dialer, listener, toListener));
        Thread.ofPlatform().daemon().start(() -> carry(listener, dialer, toDialer));
    }

    /** Nothing passes any more, not even the end of the connection. */
    void dieSilently() {
        isDead = true;
    }

    private void carry(Socket from, Socket to, Line line) {
        byte[] buffer = new byte[PIECE_BYTES];
        try (var later =
                Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().factory())) {
            to.setTcpNoDelay(true);
            InputStream stream = from.getInputStream();
            for (int count = stream.read(buffer); count >= 0 && !isDead; count = stream.read(buffer)) {
                byte[] piece = Arrays.copyOf(buffer, count);
                LockSupport.parkNanos(line.carry(count) - System.nanoTime());
                long dueNanos = System.nanoTime() + Lines.DELAY.toNanos();
                later.execute(() -> write(to, piece, dueNanos));
            }
        } catch (IOException _) {
            // One side has gone, and the other learns of it below.
        }
        if (!isDead) {
            close();
        }
    }

    private void write(Socket to, byte[] piece, long dueNanos) {
        while (dueNanos - System.nanoTime() > 0) {
            LockSupport.parkNanos(dueNanos - System.nanoTime());
        }
        try {
            to.getOutputStream().write(piece);
        } catch (IOException _) {
            close();
        }
    }

    @Override
    public void close() {
        try (dialer) {
            listener.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
