package dev.rensa.client.receipt;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.rensa.client.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Verifies that a transaction is final, without any service. Only the genesis document has to be trusted. Threads may
 * share a verifier.
 */
@CheckReturnValue
public final class ReceiptVerifier {

    private static final List<String> FIELDS =
            List.of("receipt", "networkHash", "transaction", "path", "headers", "certificate", "changes");

    private final TrustedNetwork network;
    private final @Nullable String anchor;
    private final List<LedgerRestore> restores;

    private ReceiptVerifier(TrustedNetwork network, @Nullable String anchor, List<LedgerRestore> restores) {
        this.network = network;
        this.anchor = anchor;
        this.restores = restores;
    }

    /**
     * A verifier for one network.
     *
     * @param genesis the JSON of its genesis document
     * @throws IllegalArgumentException if that is not the genesis of a quorum network
     */
    public static ReceiptVerifier of(String genesis) {
        try {
            return new ReceiptVerifier(TrustedNetwork.of(JsonObject.parse(genesis)), null, List.of());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("the genesis document cannot be used: " + e.getMessage(), e);
        }
    }

    /**
     * A copy that refuses receipts which former validators could have made with their old keys.
     *
     * @param trusted the id of an epoch whose validators you trust, or the hash of a block that you know to be final
     */
    public ReceiptVerifier trusting(String trusted) {
        if (!trusted.matches("[0-9a-fA-F]{64}")) {
            throw new IllegalArgumentException("a trust anchor has 64 hexadecimal digits");
        }
        return new ReceiptVerifier(network, trusted.toLowerCase(Locale.ROOT), restores);
    }

    /**
     * A copy that refuses receipts of the blocks that a restore from a backup has lost. Their signatures stay valid, so
     * no verifier can tell without this. Call it for each restore that no later one has undone.
     *
     * <p>It cannot check a block below the restored one. To exclude a second ledger there, trust the block's hash.
     *
     * @param trustedBlock the value {@code HEIGHT:HASH:SLOT} of {@code rensa.trusted-block} that the restore has printed
     * @throws IllegalArgumentException if the value has another form
     */
    public ReceiptVerifier restored(String trustedBlock) {
        return new ReceiptVerifier(
                network,
                anchor,
                Stream.concat(restores.stream(), Stream.of(LedgerRestore.parse(trustedBlock)))
                        .toList());
    }

    /** The hash of the network's block 0. Compare it with one that you got from its operator. */
    public String networkHash() {
        return network.hash();
    }

    /**
     * Verifies a receipt of coins, of assets or of a statement.
     *
     * @param receipt its JSON
     * @throws UnprovenReceiptException if it does not prove a final transaction of this network
     */
    public ProvenPayment verify(String receipt) {
        try {
            return verify(JsonObject.parse(receipt));
        } catch (IllegalArgumentException e) {
            throw new UnprovenReceiptException(String.valueOf(e.getMessage()));
        }
    }

    private ProvenPayment verify(JsonObject receipt) {
        long version = receipt.number("receipt");
        ProofBytes.require(version == 1 || version == 2, "only versions 1 and 2 of receipts are supported");
        ProofBytes.requireFields(
                receipt,
                version == 1
                        ? FIELDS
                        : Stream.concat(FIELDS.stream(), Stream.of("definitions"))
                                .toList());
        ProofBytes.require(
                receipt.text("networkHash").equals(network.hash()),
                "it belongs to another network, not to that of the genesis document");
        byte[] transaction = ProofBytes.unhex(receipt.text("transaction"));
        JsonObject content = ProvenContent.read(network, version, transaction, receipt.texts("definitions"));
        List<ProofHeader> headers = headers(receipt);
        ProofHeader block = headers.get(0);
        ProofBytes.require(block.rules() >= version, "the rules of its block have no assets");
        ProofBytes.require(
                block.rules() >= ProvenContent.rulesOfSender(content),
                "the rules of its block lack this transaction of a joint account");
        ProofBytes.require(
                ProvenContent.fitsRules(content, block.rules()), "the rules of its block lack one of its operations");
        ProofBytes.require(
                root(transaction, receipt.texts("path")).equals(block.transactionsRoot()),
                "the block does not contain the transaction");
        SigningEpoch epoch = verifyVotes(receipt, headers);
        restores.forEach(restore -> restore.requireKept(headers));
        return new ProvenPayment(content.with("height", block.height())
                .with("block", block.hash())
                .with("timeMillis", block.timeMillis())
                .with("epochId", epoch.id()));
    }

    private static List<ProofHeader> headers(JsonObject receipt) {
        List<ProofHeader> headers =
                receipt.texts("headers").stream().map(ProofHeader::of).toList();
        ProofBytes.require(!headers.isEmpty(), "it has no header");
        for (int i = 1; i < headers.size(); i++) {
            ProofBytes.require(
                    headers.get(i).parent().equals(headers.get(i - 1).hash()), "its headers do not follow each other");
        }
        return headers;
    }

    /** RFC 6962: the root to which the path leads from the transaction's id. */
    private static String root(byte[] transaction, List<String> path) {
        byte[] inner = {1};
        byte[] node = ProofBytes.hash(new byte[] {0}, ProofBytes.hash(transaction));
        for (String step : path) {
            ProofBytes.require(
                    step.startsWith("<") || step.startsWith(">"), "a step of the path must begin with < or >");
            byte[] sibling = ProofBytes.unhex(step.substring(1), ProofBytes.HASH_BYTES);
            node = step.startsWith("<") ? ProofBytes.hash(inner, sibling, node) : ProofBytes.hash(inner, node, sibling);
        }
        return ProofBytes.hex(node);
    }

    private SigningEpoch verifyVotes(JsonObject receipt, List<ProofHeader> headers) {
        SigningEpoch epoch = new SigningEpoch(network, 0, network.validators());
        boolean anchored = anchor == null || epoch.id().equals(anchor);
        for (JsonObject change : receipt.list("changes", change -> change)) {
            ProofBytes.requireFields(change, List.of("header", "certificate"));
            epoch = epoch.after(ProofHeader.of(change.text("header")), change.text("certificate"));
            anchored |= epoch.id().equals(anchor);
        }
        epoch.requireFinal(headers.get(headers.size() - 1), receipt.text("certificate"));
        ProofBytes.require(
                anchored || headers.stream().anyMatch(header -> header.hash().equals(anchor)),
                "it is signed in epoch " + epoch.number()
                        + ", which is neither the trusted epoch nor after it. If the payment is"
                        + " older, trust the hash that a node of your own has for block "
                        + headers.get(0).height());
        return epoch;
    }
}
