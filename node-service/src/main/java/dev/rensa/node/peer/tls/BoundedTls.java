package dev.rensa.node.peer.tls;

import io.netty.buffer.ByteBuf;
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
     * TLS answers each key update, also to a peer that reads nothing. An honest peer sends one or two session tickets,
     * and a key update after 128 GiB.
     */
    private static final int MAX_RECORDS_WITHOUT_DATA = 16;

    private int recordsWithoutData;
    private boolean sawData;

    BoundedTls(SSLEngine engine) {
        super(withoutFiniteFields(engine));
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

    /** With the JDK's engine, each call takes at most one record and passes its data on at once. */
    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) throws SSLException {
        if (recordsWithoutData > MAX_RECORDS_WITHOUT_DATA) {
            in.skipBytes(in.readableBytes());
            return;
        }
        boolean isEstablished = handshakeFuture().isSuccess();
        int unread = in.readableBytes();
        sawData = false;
        super.decode(context, in, out);
        if (isEstablished && !sawData && in.readableBytes() < unread) {
            recordsWithoutData++;
        }
        if (recordsWithoutData > MAX_RECORDS_WITHOUT_DATA) {
            throw new SSLException("the peer sent more than " + MAX_RECORDS_WITHOUT_DATA + " records without data");
        }
    }
}
