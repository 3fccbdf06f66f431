package dev.rensa.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.joint.Ecdsa;
import dev.rensa.protocol.joint.JointPolicy;
import dev.rensa.protocol.joint.JointSignatures;
import dev.rensa.protocol.joint.PolicyRevision;
import dev.rensa.protocol.mnemonic.AccountPath;
import dev.rensa.protocol.mnemonic.Mnemonic;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.receipt.InvalidReceiptException;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.JointDraft;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.transaction.TransferBody;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the worked examples of docs/internals/protocol-joint.md against the code, to the byte. */
class JointDocumentTest {

    private static final DocumentExamples DOCUMENT = new DocumentExamples("protocol-joint.md");
    private static final HexFormat HEX = HexFormat.of();
    private static final BlockHash NETWORK = JointVectors.GENESIS.networkHash();
    private static final JointPolicy POLICY =
            JointPolicy.of(2, keys("11", "12", "13").stream().map(Ecdsa::keyOf).toList());

    @Test
    void shouldShowThePolicyAndItsAddress() throws IOException {
        assertThat(DOCUMENT.bytes("policy")).isEqualTo(POLICY.toBytes());
        assertThat(DOCUMENT.fields("policy-facts"))
                .isEqualTo(Map.of(
                        "account", POLICY.account().toHex(),
                        "address", new Address("ex", POLICY.account()).toString()));
    }

    @Test
    void shouldShowThePayment() throws IOException, InvalidReceiptException {
        TransferBody body = TransferBody.of(
                        Genesis.networkId(NETWORK),
                        POLICY.account(),
                        0,
                        keys("02").getFirst().publicKey(),
                        Amount.ofCoins(1))
                .withFee(Amount.ofMon(1_000))
                .withMemo("連鎖");
        byte[] digest = body.jointDigest(NETWORK);
        Transaction payment = body.withSignatures(JointSignatures.sign(POLICY, digest, keys("12", "13")));
        Transaction byOthers = body.withSignatures(JointSignatures.sign(POLICY, digest, keys("11", "13")));

        assertThat(DOCUMENT.bytes("joint-payment")).isEqualTo(payment.toBytes());
        assertThat(JointVectors.receipt("payment").transaction()).isEqualTo(payment);
        assertThat(DOCUMENT.fields("joint-payment-facts"))
                .isEqualTo(Map.of(
                        "networkHash", NETWORK.toHex(),
                        "digest", HEX.formatHex(digest),
                        "id", payment.id().toHex(),
                        "idByKeys0And1", byOthers.id().toHex()));
    }

    @Test
    void shouldShowTheIssue() throws IOException, InvalidReceiptException {
        AssetTransaction issue =
                (AssetTransaction) JointVectors.receipt("issue").transaction();
        byte[] digest = issue.body().jointDigest(NETWORK);

        assertThat(DOCUMENT.bytes("joint-issue"))
                .isEqualTo(issue.body()
                        .withSignatures(JointSignatures.sign(POLICY, digest, keys("11", "12")))
                        .toBytes());
        assertThat(DOCUMENT.fields("joint-issue-facts"))
                .isEqualTo(
                        Map.of("digest", HEX.formatHex(digest), "id", issue.id().toHex()));
    }

    @Test
    void shouldShowTheChange() throws IOException, InvalidReceiptException {
        JointPolicy next = JointPolicy.of(
                2, keys("12", "13", "14").stream().map(Ecdsa::keyOf).toList());
        JointDraft draft = JointDraft.ofChange(
                AssetBody.of(Genesis.networkId(NETWORK), POLICY.account(), 2, List.of()),
                PolicyRevision.first(POLICY),
                next);
        byte[] digest = draft.digest(NETWORK).toBytes();
        Transaction change = draft.signedWith(
                JointSignatures.sign(POLICY, digest, keys("12", "13")),
                JointSignatures.sign(next, digest, keys("13", "14")));

        assertThat(DOCUMENT.bytes("joint-change")).isEqualTo(change.toBytes());
        assertThat(JointVectors.receipt("change").transaction()).isEqualTo(change);
        assertThat(DOCUMENT.fields("joint-change-facts"))
                .isEqualTo(Map.of(
                        "digest", HEX.formatHex(digest), "id", change.id().toHex()));
    }

    @Test
    void shouldShowTheSignerOfRecoveryWords() throws IOException {
        Map<String, String> facts = DOCUMENT.fields("signer-facts");
        try (Mnemonic words = Mnemonic.parse(facts.get("words"))) {
            PrivateKey key = AccountPath.deriveSigner(words.toSeed(""));

            assertThat(HEX.formatHex(key.toBytes())).isEqualTo(facts.get("secretKey"));
            assertThat(Ecdsa.keyOf(key).toHex()).isEqualTo(facts.get("signerKey"));
        }
    }

    private static List<PrivateKey> keys(String... bytes) {
        return Stream.of(bytes)
                .map(it -> PrivateKey.of(HEX.parseHex(it.repeat(32))))
                .toList();
    }
}
