package dev.rensa.node.peer.tls;

import dev.rensa.protocol.crypto.Hash;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * P-23: the first bytes of a challenge say that its sender prefers TLS, as those of a server's random do in RFC 8446,
 * 4.1.3. Older nodes take them for random, and still sign them. A relay that removes them breaks the proofs.
 */
public final class DowngradeMark {

    private static final byte[] MARK = "RNSA-TLS".getBytes(StandardCharsets.US_ASCII);

    private DowngradeMark() {}

    /** A challenge that begins with the mark, and otherwise has the given random bytes. */
    public static Hash on(byte[] random) {
        byte[] challenge = random.clone();
        System.arraycopy(MARK, 0, challenge, 0, MARK.length);
        return Hash.of(challenge);
    }

    public static boolean isOn(Hash challenge) {
        return Arrays.equals(challenge.toBytes(), 0, MARK.length, MARK, 0, MARK.length);
    }
}
