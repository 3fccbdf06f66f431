package dev.rensa.client.joint;

import dev.rensa.client.error.JointException;
import dev.rensa.client.receipt.ProvenNetwork;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Who may sign for a joint account. The same keys and number give the same account in every network.
 *
 * @param required how many of the signers must sign
 * @param signers 1 to 15, in any order. The policy sorts them by their keys
 */
public record JointPolicy(int required, List<Signer> signers) {

    private static final int MAX_SIGNERS = 15;
    private static final int SIGNATURE_BYTES = 64;

    /** Throws {@link JointException} if the numbers do not fit, or a key or a name occurs twice. */
    public JointPolicy {
        if (required < 1 || required > signers.size() || signers.size() > MAX_SIGNERS) {
            throw new JointException(
                    "invalid-policy",
                    "A joint account has 1 to " + MAX_SIGNERS + " signers, and needs from one to all of them, not "
                            + required + " of " + signers.size() + ".");
        }
        if (repeats(signers, Signer::name) || repeats(signers, JointPolicy::x)) {
            throw new JointException("invalid-policy", "Each signer needs a name and a key of its own.");
        }
        signers = signers.stream().sorted(Comparator.comparing(JointPolicy::x)).toList();
    }

    /** A key and its negative have the same owner, so only the x coordinate counts. */
    private static String x(Signer signer) {
        return signer.key().substring(2);
    }

    private static boolean repeats(List<Signer> signers, Function<Signer, String> part) {
        return signers.stream().map(part).distinct().count() < signers.size();
    }

    /** The 32 bytes of the account that begins with this policy, in hexadecimal digits. */
    public String account() {
        return ProvenNetwork.tagged("rensa/joint", bytes());
    }

    /** The bytes that it takes in a transaction, with the bits of the signers and their signatures. */
    int signedSize() {
        return bytes().length() / 2 + Short.BYTES + required * SIGNATURE_BYTES;
    }

    String bytes() {
        return HexFormat.of().formatHex(new byte[] {(byte) required, (byte) signers.size()})
                + signers.stream().map(Signer::key).collect(Collectors.joining());
    }
}
