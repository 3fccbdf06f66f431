package dev.rensa.service.database;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.SocketFactory;

/**
 * Gives access to the TCP socket of a connection to PostgreSQL. The driver's {@code abort} closes the TLS socket above
 * it, which waits without a limit while another thread writes to a frozen server.
 *
 * <p>The driver creates this factory by its name, and passes only texts. A ticket therefore leads to the connection.
 */
@RegisterForReflection
public final class SessionSockets extends SocketFactory {

    private static final String FACTORY = "socketFactory";
    private static final String TICKET = "rensaSocketTicket";

    private static final AtomicLong TICKETS = new AtomicLong();
    private static final Map<String, Opened> LOGINS = new ConcurrentHashMap<>();

    private final String ticket;

    /** The sockets of one connection. The driver opens a second one if it falls back from TLS. */
    static final class Opened {

        private final String ticket = Long.toString(TICKETS.incrementAndGet());
        private final List<Socket> sockets = new ArrayList<>();
        private final Duration limit;
        private long firstAtNanos;

        private Opened(Duration limit) {
            this.limit = limit;
        }

        private synchronized Socket add() throws SocketTimeoutException {
            if (sockets.isEmpty()) {
                firstAtNanos = System.nanoTime();
            } else if (System.nanoTime() - firstAtNanos >= limit.toNanos()) {
                // After a frozen server's silence, the driver would wait for it again without TLS.
                throw new SocketTimeoutException("the time for this server is over");
            }
            sockets.add(new Socket());
            return sockets.getLast();
        }

        void endLogin() {
            LOGINS.remove(ticket);
        }

        synchronized boolean isOpen() {
            return !sockets.stream().allMatch(Socket::isClosed);
        }

        synchronized void close() {
            for (Socket socket : sockets) {
                try {
                    socket.close();
                } catch (IOException _) {
                    // The socket counts as closed all the same.
                }
            }
        }
    }

    /** Called by the driver. */
    public SessionSockets(Properties login) {
        this.ticket = login.getProperty(TICKET);
    }

    /** Names this factory in the properties of a login, unless the URL names another one. */
    static Opened begin(Properties login, Duration limit) {
        Opened opened = new Opened(limit);
        LOGINS.put(opened.ticket, opened);
        login.putIfAbsent(FACTORY, SessionSockets.class.getName());
        login.setProperty(TICKET, opened.ticket);
        return opened;
    }

    @Override
    public Socket createSocket() throws IOException {
        Opened opened = LOGINS.get(ticket);
        // The driver also asks after the login, to cancel a statement.
        return opened == null ? new Socket() : opened.add();
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        throw onlyUnconnected();
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort) throws IOException {
        throw onlyUnconnected();
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        throw onlyUnconnected();
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) throws IOException {
        throw onlyUnconnected();
    }

    private static SocketException onlyUnconnected() {
        return new SocketException("the driver must connect the socket itself, with its time limit");
    }
}
