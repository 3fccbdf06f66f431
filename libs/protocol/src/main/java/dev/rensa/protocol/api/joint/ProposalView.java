package dev.rensa.protocol.api.joint;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.crypto.Signature;
import dev.rensa.protocol.joint.SignerKey;
import dev.rensa.protocol.transaction.JointDraft;
import dev.rensa.protocol.transaction.JointProposal;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A proposal of a joint account. It has no description, because each signer must decode the bytes itself.
 *
 * @param draft the bytes of a {@link JointDraft} in hexadecimal digits
 */
public record ProposalView(
        @NotNull @Pattern(regexp = "^[0-9a-fA-F]+$", message = "must be hexadecimal digits")
        String draft,

        @NotNull List<@NotNull @Valid ProposalSignature> signatures) {

    /** One key's signature of the draft's digest. */
    public record ProposalSignature(
            @NotNull @Pattern(regexp = "^0[23][0-9a-fA-F]{64}$", message = "must be a signer's key of 66 digits")
            String key,

            @NotNull @Pattern(regexp = "^[0-9a-fA-F]{128}$", message = "must be 128 hexadecimal digits")
            String signature) {}

    public static ProposalView of(JointProposal proposal) {
        return new ProposalView(
                HexFormat.of().formatHex(proposal.draft().toBytes()),
                proposal.signers().stream()
                        .map(key -> new ProposalSignature(
                                key.toHex(), proposal.signatureOf(key).toHex()))
                        .toList());
    }

    /**
     * Decodes it, without verifying the signatures.
     *
     * @throws dev.rensa.protocol.codec.MalformedException if the bytes are not canonical
     * @throws IllegalArgumentException if a field has no whole bytes in hexadecimal digits
     */
    public JointProposal toProposal() {
        return new JointProposal(
                ByteReader.decodeAll(HexFormat.of().parseHex(draft), JointDraft::read),
                signatures.stream()
                        .collect(Collectors.toMap(
                                it -> SignerKey.fromHex(it.key()),
                                it -> Signature.of(HexFormat.of().parseHex(it.signature())),
                                (first, _) -> first)));
    }
}
