package dev.rensa.node.peer;

import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.protocol.crypto.Schnorr;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.crypto.Signature;

/**
 * The signature with which a node proves that it holds its node key. It covers both hellos, including the challenges
 * (against replay), the network and both node keys. It also covers the signer's role (against reflection).
 *
 * <p>It covers the TLS session's exported key too (RFC 9266), so a man in the middle cannot forward proofs between
 * sessions.
 */
final class HandshakeProof {

    /** P-9: the BIP-340 tag of the message that is signed. */
    static final String TAG = "rensa/handshake";

    private static final byte[] DIALER = {0};
    private static final byte[] LISTENER = {1};

    private HandshakeProof() {}

    /** The signer's proof over the bodies of both hellos and the binding of their TLS session. */
    static Signature sign(
            NodeIdentity signer, boolean signerDialed, byte[] dialerHello, byte[] listenerHello, byte[] binding) {
        return signer.sign(message(signerDialed, dialerHello, listenerHello, binding));
    }

    static boolean verify(
            NodeKey signer,
            boolean signerDialed,
            byte[] dialerHello,
            byte[] listenerHello,
            byte[] binding,
            Signature proof) {
        return Schnorr.verify(signer.key(), message(signerDialed, dialerHello, listenerHello, binding), proof);
    }

    /** The 32 bytes that are signed. */
    static byte[] message(boolean signerDialed, byte[] dialerHello, byte[] listenerHello, byte[] binding) {
        return Sha256.taggedHash(
                TAG, signerDialed ? DIALER : LISTENER, Sha256.hash(dialerHello), Sha256.hash(listenerHello), binding);
    }
}
