package dev.rensa.node.peer.tls;

import dev.rensa.node.peer.message.Frames;
import dev.rensa.node.peer.message.Message;
import dev.rensa.protocol.verdict.RejectionReason;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.ReferenceCountUtil;

/**
 * Inspects the first byte of an inbound connection before TLS does. A peer that does not start TLS gets the reason in
 * plain text, because TLS would close the connection without one.
 */
final class PlaintextDetector extends ChannelInboundHandlerAdapter {

    /** Content type of the record that every TLS session begins with. */
    private static final byte TLS_HANDSHAKE = 0x16;

    private final Runnable heard;

    /** Takes the callback for the first received byte. */
    PlaintextDetector(Runnable heard) {
        this.heard = heard;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        heard.run();
        if (message instanceof ByteBuf bytes
                && bytes.isReadable()
                && bytes.getByte(bytes.readerIndex()) != TLS_HANDSHAKE) {
            ReferenceCountUtil.release(message);
            byte[] goodbye = Frames.of(new Message.Goodbye(RejectionReason.TLS_FAILED));
            context.writeAndFlush(Unpooled.wrappedBuffer(goodbye)).addListener(ChannelFutureListener.CLOSE);
            return;
        }
        context.pipeline().remove(this);
        context.fireChannelRead(message);
    }
}
