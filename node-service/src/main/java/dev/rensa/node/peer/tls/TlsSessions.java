package dev.rensa.node.peer.tls;

import dev.rensa.service.tls.PemFiles;
import io.netty.channel.ChannelPipeline;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.impl.ContextInternal;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.impl.NetSocketInternal;
import java.nio.channels.ClosedChannelException;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;

/**
 * Starts TLS on connections that are already open, so that half-open ones count as handshakes and errors can be
 * reported.
 */
public final class TlsSessions {

    // P-16: every connection uses this version. Names in certificates are never checked.
    static final String VERSION = "TLSv1.3";

    /** The protocol of an engine's session before there is one. */
    private static final String NO_SESSION = "NONE";

    private interface Engines {
        SSLEngine create(boolean dialed);
    }

    private final Optional<CertifiedTls> certified;
    private final Engines engines;
    private final long timeoutMillis;

    /**
     * Reads certificate, key and authorities, or makes a key.
     *
     * @param authority empty if the node keys alone authenticate the sessions
     * @param timeoutMillis from the beginning of TLS to its end
     * @throws IllegalArgumentException with a message that names the file
     */
    public TlsSessions(Optional<PeerTls> authority, long timeoutMillis) {
        this.certified = authority.map(CertifiedTls::new);
        this.engines = certified.<Engines>map(it -> it::engine).orElseGet(() -> new NodeKeyTls()::engine);
        this.timeoutMillis = timeoutMillis;
    }

    /** Reads the files again. Open connections keep their sessions. */
    public void renew() {
        certified.ifPresent(CertifiedTls::renew);
    }

    /** The certificates in use; empty without an authority. */
    public Optional<PemFiles> certificates() {
        return certified.map(CertifiedTls::files);
    }

    /**
     * Starts TLS; to be called on the connection's event loop and context, before a byte has arrived.
     *
     * @return what the session is bound to ({@link ChannelBinding}), delivered on the same context and before what the
     *     peer sent after its handshake
     */
    public Future<byte[]> begin(NetSocket socket, boolean dialed) {
        ChannelPipeline pipeline =
                ((NetSocketInternal) socket).channelHandlerContext().pipeline();
        // Netty's listener knows no Vert.x context; without one, the connection would get another event loop's.
        Promise<byte[]> bound = ContextInternal.current().promise();
        if (!pipeline.channel().isActive()) {
            // Netty would wait for the connection to open, without a timeout.
            bound.fail(new ClosedChannelException());
            return bound.future();
        }
        BoundedTls handler = new BoundedTls(engines.create(dialed));
        handler.setHandshakeTimeoutMillis(timeoutMillis);
        handler.handshakeFuture().addListener(ended -> {
            if (ended.isSuccess()) {
                bind(handler.engine().getSession(), bound);
            } else {
                bound.tryFail(ended.cause());
            }
        });
        handler.addTo(pipeline);
        return bound.future();
    }

    private static void bind(SSLSession session, Promise<byte[]> bound) {
        if (session.getProtocol().equals(NO_SESSION)) {
            // Netty reports a closed engine as a success, because it has nothing left to do.
            bound.tryFail(new TlsFailures.EndedException());
            return;
        }
        try {
            bound.tryComplete(ChannelBinding.of(session));
        } catch (SSLException e) {
            bound.tryFail(e);
        }
    }
}
