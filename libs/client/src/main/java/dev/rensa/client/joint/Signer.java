package dev.rensa.client.joint;

import dev.rensa.client.error.JointException;
import java.nio.charset.StandardCharsets;

/**
 * One key of a joint account. Its text is the <i>signer line</i>, such as {@code bank=02c6…}.
 *
 * @param name for people, and not part of the policy: up to 32 lower-case letters, digits and hyphens
 * @param key a compressed point of secp256k1, in 66 hexadecimal digits
 */
public record Signer(String name, String key) {

    /** Throws {@link JointException} for an invalid name, or a key that is not on the curve. */
    public Signer {
        requireName(name);
        key = OutsideForms.key(key.getBytes(StandardCharsets.UTF_8));
    }

    /** Throws {@link JointException} if a signer cannot have this name. */
    public static void requireName(String name) {
        if (!name.matches("[a-z0-9][a-z0-9-]{0,31}")) {
            throw new JointException(
                    "invalid-signer", "A signer's name has up to 32 lower-case letters, digits and hyphens.");
        }
    }

    /** Takes a public key as PEM, DER, an EC point of PKCS#11, hex, base64, or the JSON of AWS, Google or Azure. */
    public static Signer of(String name, byte[] publicKey) {
        return new Signer(name, OutsideForms.key(publicKey));
    }

    /** Reads a signer line. */
    public static Signer parse(String line) {
        String[] parts = line.strip().split("=", 2);
        if (parts.length != 2) {
            throw new JointException("invalid-signer", "A signer line has the form NAME=KEY.");
        }
        return new Signer(parts[0], parts[1]);
    }

    @Override
    public String toString() {
        return name + "=" + key;
    }
}
