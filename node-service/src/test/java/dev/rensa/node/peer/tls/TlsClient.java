package dev.rensa.node.peer.tls;

import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/** The dialer's side of TLS on a blocking socket. Like a node, it accepts every certificate. */
public final class TlsClient {

    private TlsClient() {}

    /** Wraps a connected socket. The TLS handshake has not begun yet. */
    public static SSLSocket over(Socket socket) throws IOException {
        try {
            SSLContext context = SSLContext.getInstance(TlsSessions.VERSION);
            context.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
            return (SSLSocket) context.getSocketFactory().createSocket(socket, null, socket.getPort(), true);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    public static byte[] binding(SSLSocket socket) throws IOException {
        return ChannelBinding.of(socket.getSession());
    }
}
