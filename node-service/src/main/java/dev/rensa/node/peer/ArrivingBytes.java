package dev.rensa.node.peer;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.impl.NetSocketInternal;

/** Reports bytes before TLS gets them. TLS passes on only whole records, and one can take seconds on a slow line. */
final class ArrivingBytes extends ChannelInboundHandlerAdapter {

    private final Runnable listener;

    private ArrivingBytes(Runnable listener) {
        this.listener = listener;
    }

    /** The listener runs on the socket's event loop. */
    static void report(NetSocket socket, Runnable listener) {
        ((NetSocketInternal) socket).channelHandlerContext().pipeline().addFirst(new ArrivingBytes(listener));
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
        listener.run();
        context.fireChannelRead(bytes);
    }
}
