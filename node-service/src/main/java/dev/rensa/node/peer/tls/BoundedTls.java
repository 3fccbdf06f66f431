package dev.rensa.node.peer.tls;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.ssl.SslHandler;
import java.util.Arrays;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;

/** P-16: limits the work that a peer causes inside TLS, where the limits for frames do not see it. */
final class BoundedTls extends SslHandler {

    /**
     * The bytes of all records without data. TLS answers each key update, also to a peer that reads nothing, and one
     * record can hold thousands. An honest peer sends one of about 40 bytes after 128 GiB.
     */
    private static final int MAX_BYTES = 1 << 10;

    /** The same for a side that gets certificates, at the end of the handshake and in session tickets. */
    private static final int MAX_BYTES_WITH_CERTIFICATES = 32 << 10;

    /** RFC 8446 §6.1: how an unencrypted close_notify or user_canceled begins. */
    private static final byte[] PLAIN_WARNING = {21, 3, 3, 0, 2, 1};

    /**
     * Less than the JDK puts into one record. With Netty's 16 KiB, a rest is always carried into the next record, and
     * with it the completion of each write. A slow reader would then show no progress until the whole queue is sent.
     */
    private static final int RECORD_BYTES = 16_000;

    private final int maxBytes;
    private int bytesWithoutData;
    private boolean sawData;

    BoundedTls(SSLEngine engine) {
        super(withoutFiniteFields(engine));
        setWrapDataSize(RECORD_BYTES);
        maxBytes = engine.getUseClientMode() || engine.getNeedClientAuth() ? MAX_BYTES_WITH_CERTIFICATES : MAX_BYTES;
    }

    /** A stranger could choose a group of 8,192 bits, and keep the event loop busy at no cost of its own. */
    private static SSLEngine withoutFiniteFields(SSLEngine engine) {
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setNamedGroups(Arrays.stream(parameters.getNamedGroups())
                .filter(group -> !group.startsWith("ffdhe"))
                .toArray(String[]::new));
        engine.setSSLParameters(parameters);
        return engine;
    }

    /** Puts TLS in front of the other handlers. */
    void addTo(ChannelPipeline pipeline) {
        pipeline.addFirst(this, new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object data) {
                sawData = true;
                context.fireChannelRead(data);
            }
        });
    }

    /**
     * A dialer that has had no answer has no keys, so it closes with a warning in plain text. The JDK would try to
     * decrypt that record, and report a broken handshake.
     */
    private boolean hasDialerGivenUp(ByteBuf in) {
        return !handshakeFuture().isDone()
                && !engine().getUseClientMode()
                && in.readableBytes() > PLAIN_WARNING.length
                && Arrays.equals(ByteBufUtil.getBytes(in, in.readerIndex(), PLAIN_WARNING.length), PLAIN_WARNING);
    }

    /** With the JDK's engine, each call takes at most one record and passes its data on at once. */
    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) throws SSLException {
        if (bytesWithoutData > maxBytes) {
            in.skipBytes(in.readableBytes());
            return;
        }
        if (hasDialerGivenUp(in)) {
            in.skipBytes(in.readableBytes());
            var _ = context.close();
            return;
        }
        int unread = in.readableBytes();
        sawData = false;
        super.decode(context, in, out);
        // The record that ends the handshake counts too, because key updates can follow in it.
        if (handshakeFuture().isSuccess() && !sawData) {
            bytesWithoutData += unread - in.readableBytes();
        }
        if (bytesWithoutData > maxBytes) {
            throw new TlsFailures.FloodException(maxBytes);
        }
    }
}
