package dev.rensa.node.peer.tls;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/** Inspects the first byte of an inbound connection before TLS does. No frame begins like a TLS session. */
final class PlaintextDetector extends ChannelInboundHandlerAdapter {

    /** Content type of the record that every TLS session begins with. */
    private static final byte TLS_HANDSHAKE = 0x16;

    private final Runnable plain;

    /** Takes what to do before the first bytes are passed on, if they do not start TLS. */
    PlaintextDetector(Runnable plain) {
        this.plain = plain;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof ByteBuf bytes
                && bytes.isReadable()
                && bytes.getByte(bytes.readerIndex()) != TLS_HANDSHAKE) {
            plain.run();
        }
        context.pipeline().remove(this);
        context.fireChannelRead(message);
    }
}
