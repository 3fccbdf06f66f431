package dev.rensa.node.peer.message;

import dev.rensa.node.peer.message.Message.Consensus;
import dev.rensa.node.peer.message.Message.Goodbye;
import dev.rensa.node.peer.message.Message.Peers;
import dev.rensa.node.peer.message.Message.Ping;
import dev.rensa.node.peer.message.Message.Pong;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.verdict.RejectionReason;
import java.nio.ByteBuffer;

/**
 * The bodies of the messages that concern the connection and its peers, and of those that this package does not read.
 */
final class LinkMessages {

    /** Most addresses name a host of about this length. */
    private static final int USUAL_ADDRESS_BYTES = 32;

    static final BodyCodec<Ping> PING = new BodyCodec<>(
            Ping.class,
            (writer, ping) -> writer.writeLong(ping.token()),
            reader -> new Ping(reader.readLong()),
            _ -> Long.BYTES);

    static final BodyCodec<Pong> PONG = new BodyCodec<>(
            Pong.class,
            (writer, pong) -> writer.writeLong(pong.token()),
            reader -> new Pong(reader.readLong()),
            _ -> Long.BYTES);

    static final BodyCodec<Goodbye> GOODBYE = new BodyCodec<>(
            Goodbye.class,
            (writer, goodbye) -> writer.writeU8(goodbye.reason().number()),
            reader -> new Goodbye(readReason(reader)),
            _ -> Byte.BYTES);

    static final BodyCodec<Peers> PEERS = new BodyCodec<>(
            Peers.class,
            (writer, peers) -> writer.writeList(
                    BodyCodec.within(MessageLimits.MAX_ADDRESSES, peers.addresses()), AddressCodec::write),
            reader ->
                    new Peers(reader.readList(MessageLimits.MAX_ADDRESSES, AddressCodec.MIN_BYTES, AddressCodec::read)),
            peers -> peers.addresses().size() * USUAL_ADDRESS_BYTES);

    static final BodyCodec<Consensus> CONSENSUS = new BodyCodec<>(
            Consensus.class,
            (writer, consensus) -> writer.writeBytes(StateMessages.copyOf(consensus.payload())),
            reader -> new Consensus(ByteBuffer.wrap(reader.readBytes(reader.remaining()))),
            consensus -> consensus.payload().remaining());

    private LinkMessages() {}

    private static RejectionReason readReason(ByteReader reader) {
        int number = reader.readU8();
        return RejectionReason.ofNumber(number)
                .orElseThrow(() -> new MalformedException(
                        RejectionReason.UNKNOWN_VERSION, "goodbye with unknown reason " + number));
    }
}
