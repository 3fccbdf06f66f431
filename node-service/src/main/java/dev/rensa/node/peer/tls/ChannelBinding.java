package dev.rensa.node.peer.tls;

import dev.rensa.protocol.crypto.Hash;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;

/** A value that is unique to a TLS session and known only to its two ends: the exporter of RFC 9266. */
public final class ChannelBinding {

    private static final String LABEL = "EXPORTER-Channel-Binding";

    private ChannelBinding() {}

    /**
     * 32 bytes that both ends of the session derive alike.
     *
     * @throws SSLException if the session exports nothing
     */
    static byte[] of(SSLSession session) throws SSLException {
        if (session instanceof ExtendedSSLSession exporting) {
            return exporting.exportKeyingMaterialData(LABEL, new byte[0], Hash.LENGTH);
        }
        throw new SSLException(
                "this Java runtime cannot export TLS keys, which are needed to bind proofs to the connection");
    }
}
