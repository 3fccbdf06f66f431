package dev.rensa.client.receipt;

import dev.rensa.client.json.JsonObject;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Gives the package {@code joint} the addresses, hashes and decoder that receipts use. Applications do not need it. All
 * bytes are lower-case hexadecimal digits, and wrong input throws {@link IllegalArgumentException}.
 */
public final class ProvenNetwork {

    private final TrustedNetwork network;

    /** Takes the genesis document of a quorum network. */
    public ProvenNetwork(JsonObject genesis) {
        this.network = TrustedNetwork.of(genesis);
    }

    /** The tagged hash of BIP-340. */
    public static String tagged(String tag, String bytes) {
        return ProofBytes.hex(ProofBytes.tagged(tag, ProofBytes.unhex(bytes)));
    }

    /** The id of a signed transaction. */
    public static String transactionId(String transaction) {
        return ProofBytes.hex(ProofBytes.hash(ProofBytes.unhex(transaction)));
    }

    /** The hash of block 0, which commits to every field of the genesis. */
    public String hash() {
        return network.hash();
    }

    /** The address of an account. */
    public String address(String account) {
        return network.address(ProofBytes.unhex(account, ProofBytes.HASH_BYTES));
    }

    /** The account of an address. */
    public String account(String address) {
        return ProofBytes.hex(AddressText.key(network.addressPrefix(), address));
    }

    /**
     * Decodes the bytes that the signers of a joint account sign, into the fields of a {@link ProvenPayment}.
     *
     * @param definitions those of its assets, in the order of their first operations
     */
    public JsonObject decodeUnsigned(String transaction, List<String> definitions) {
        return ProvenContent.readUnsigned(network, ProofBytes.unhex(transaction), definitions);
    }

    /**
     * The definitions that {@link #decodeUnsigned} needs.
     *
     * @param lookup gives the bytes of a definition for an asset's id. It need not be trusted
     */
    public List<String> definitionsOf(String transaction, UnaryOperator<String> lookup) {
        return ProvenContent.definitionsOf(network, ProofBytes.unhex(transaction), lookup);
    }
}
