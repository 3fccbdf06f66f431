package dev.rensa.node.peer.message;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.member.Endpoint;
import dev.rensa.protocol.verdict.RejectionReason;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/** Encodes addresses: a u16 length, a host, a u16 port. */
final class AddressCodec {

    static final int MIN_BYTES = 2 + 1 + 2;

    static final int MAX_BYTES = 2 + PeerAddress.MAX_HOST_LENGTH + 2;

    private AddressCodec() {}

    static void write(ByteWriter writer, PeerAddress address) {
        writer.writeSized16(address.host().getBytes(StandardCharsets.US_ASCII)).writeU16(address.port());
    }

    static PeerAddress read(ByteReader reader) {
        String host = readHost(reader);
        int port = reader.readU16();
        if (port == 0) {
            throw new MalformedException(RejectionReason.MALFORMED, "a peer's address has port 0");
        }
        return new PeerAddress(host, port);
    }

    private static String readHost(ByteReader reader) {
        String host = readHostOrEmpty(reader);
        if (host.isEmpty()) {
            throw new MalformedException(RejectionReason.MALFORMED, "a peer's address has no host");
        }
        return host;
    }

    /** A u16 length and a host in its one canonical spelling; empty if none is given. */
    static String readHostOrEmpty(ByteReader reader) {
        String host = new String(reader.readSized16(PeerAddress.MAX_HOST_LENGTH), StandardCharsets.ISO_8859_1);
        if (!host.equals(host.toLowerCase(Locale.ROOT))) {
            throw new MalformedException(RejectionReason.NOT_CANONICAL, "a host is not in lower case");
        }
        if (!host.isEmpty() && !Endpoint.isHost(host)) {
            throw new MalformedException(
                    RejectionReason.MALFORMED, "a host is neither a name nor an IP address in its usual form");
        }
        return host;
    }
}
