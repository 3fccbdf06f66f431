package dev.rensa.node.peer.message;

import java.util.function.IntUnaryOperator;

/**
 * The size limit of a message body. Some depend on the network's largest block (P-19).
 *
 * @param maximum the limit in bytes on any network
 * @param onNetwork the limit in bytes, given the network's maximum transaction bytes per block
 */
record MessageSizeLimit(int maximum, IntUnaryOperator onNetwork) {

    /** The same on every network. */
    static MessageSizeLimit bytes(int maximum) {
        return new MessageSizeLimit(maximum, _ -> maximum);
    }

    /** A count followed by the given number of elements, on every network. */
    static MessageSizeLimit list(int maximum, int elementBytes) {
        return bytes(listBytes(maximum, elementBytes));
    }

    static int listBytes(int maximum, int elementBytes) {
        return Integer.BYTES + maximum * elementBytes;
    }

    int onNetwork(int maxBlockBytes) {
        return Math.min(maximum, onNetwork.applyAsInt(maxBlockBytes));
    }
}
