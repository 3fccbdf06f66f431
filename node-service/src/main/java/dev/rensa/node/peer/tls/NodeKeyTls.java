package dev.rensa.node.peer.tls;

import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * TLS without a certificate authority. It only encrypts. A session has no authenticated peer until both node keys have
 * signed its {@link ChannelBinding}, so use it for nothing but the peer handshake.
 */
final class NodeKeyTls {

    private final SSLContext context;

    NodeKeyTls() {
        try {
            context = SSLContext.getInstance(TlsSessions.VERSION);
            context.init(new KeyManager[] {new ThrowawayKey()}, new TrustManager[] {new AnyCertificate()}, null);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime lacks TLS 1.3 or the curve P-256", e);
        }
        // No dialer resumes a session, and strangers must not fill the memory with theirs. 0 would mean no limit.
        context.getServerSessionContext().setSessionCacheSize(1);
        context.getClientSessionContext().setSessionCacheSize(1);
    }

    SSLEngine engine(boolean dialed) {
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(dialed);
        engine.setEnabledProtocols(new String[] {TlsSessions.VERSION});
        return engine;
    }

    /** Accepts every certificate. A relay with its own has two sessions, for which the proofs of P-9 fail. */
    private static final class AnyCertificate extends X509ExtendedTrustManager {

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
