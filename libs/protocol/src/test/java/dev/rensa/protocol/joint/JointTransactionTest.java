package dev.rensa.protocol.joint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.JointVectors;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Signature;
import dev.rensa.protocol.crypto.SignatureVerifier;
import dev.rensa.protocol.execution.BlockContext;
import dev.rensa.protocol.execution.ExecutionResult;
import dev.rensa.protocol.execution.StateOverlay;
import dev.rensa.protocol.execution.StateTransition;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.receipt.InvalidReceiptException;
import dev.rensa.protocol.receipt.Receipt;
import dev.rensa.protocol.receipt.ReceiptDocument;
import dev.rensa.protocol.receipt.ReceiptText;
import dev.rensa.protocol.state.AccountState;
import dev.rensa.protocol.state.StateKey;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.transaction.TransferBody;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** The rules R-J1 to R-J5. {@code -Dseed=N} repeats a run. */
class JointTransactionTest {

    private static final BlockHash NETWORK = JointVectors.GENESIS.networkHash();
    private static final int ROUNDS = 200;

    private final long seed = Long.getLong("seed", System.nanoTime());
    private final Random random = new Random(seed);
    private final SignatureVerifier caching = SignatureVerifier.forOneThread();

    @BeforeEach
    void printSeed() {
        System.out.println("JointTransactionTest -Dseed=" + seed);
    }

    @ParameterizedTest
    @CsvFileSource(resources = "/vectors/joint/verdicts.csv", numLinesToSkip = 1)
    void shouldRefuseEachInvalidVectorForItsReason(String name, boolean valid, String refusal) {
        assertThat(refusalOf(JointVectors.text(name))).as(name).isEqualTo(valid ? "" : refusal);
    }

    @Test
    void shouldPayOnceWhoeverSigns() throws InvalidReceiptException {
        Transaction payment = JointVectors.receipt("payment").transaction();
        Transaction byOthers = JointVectors.receipt("other-signers").transaction();
        StateOverlay state = funded(payment.sender());

        assertThat(byOthers.id()).isNotEqualTo(payment.id());
        assertThat(apply(payment, RulesVersion.JOINT, state)).isEmpty();
        assertThat(apply(byOthers, RulesVersion.JOINT, state)).isEqualTo(RejectionReason.NONCE_TOO_LOW.code());
        assertThat(state.account(payment.sender()).balance()).isEqualTo(Amount.ofMon(899_999_000));
    }

    @Test
    void shouldNameTheSignersInTheTextOfAReceipt() throws InvalidReceiptException {
        for (String name : List.of("payment", "statement")) {
            Receipt receipt = JointVectors.receipt(name);
            List<SignerKey> keys =
                    receipt.transaction().joint().orElseThrow().policy().keys();

            assertThat(new ReceiptText(receipt, JointVectors.GENESIS).lines(true, 0))
                    .map(String::strip)
                    .contains(
                            "policy     joint account, 2 of 3 must sign",
                            "signer     " + keys.get(0) + " signed",
                            "signer     " + keys.get(name.equals("payment") ? 1 : 2) + " not recorded");
        }
    }

    @Test
    void shouldReadAndMeasureAnyPolicyWithAnySigners() {
        for (int round = 0; round < ROUNDS; round++) {
            Transaction signed = randomTransaction();
            byte[] bytes = signed.toBytes();
            byte[] padded = Arrays.copyOf(bytes, bytes.length + random.nextInt(99));

            assertThat(Transaction.decode(bytes).joint()).isEqualTo(signed.joint());
            assertThat(signed.isSignedFor(NETWORK) && signed.isSignedFor(NETWORK, caching))
                    .isTrue();
            assertThat(Transaction.sizeAt(padded, 0)).hasValue(bytes.length);
            assertThat(Transaction.sizeAt(Arrays.copyOf(bytes, random.nextInt(bytes.length)), 0))
                    .isEmpty();
        }
    }

    /** So nobody without a key can make a second id. */
    @Test
    void shouldAcceptNoOtherBitAndNoOtherLength() {
        for (int round = 0; round < ROUNDS; round++) {
            byte[] bytes = randomTransaction().toBytes();
            for (int change = 0; change < 10; change++) {
                byte[] flipped = bytes.clone();
                flipped[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));

                assertThat(refusalOf(flipped)).isNotEmpty();
            }
            assertThat(refusalOf(Arrays.copyOf(bytes, random.nextInt(bytes.length))))
                    .isNotEmpty();
            assertThat(refusalOf(Arrays.copyOf(bytes, bytes.length + 1 + random.nextInt(64))))
                    .isEqualTo("trailing-bytes");
        }
    }

    /** libsecp256k1 refuses a high s too, so the vectors cannot show the protocol's own check. */
    @Test
    void shouldRefuseAHighSWhateverTheVerifierSays() throws InvalidReceiptException {
        SignatureVerifier lenient = new SignatureVerifier() {
            @Override
            public boolean verify(PublicKey key, byte[] message32, Signature signature) {
                return true;
            }

            @Override
            public boolean verifyEcdsa(byte[] key33, byte[] digest32, Signature signature) {
                return true;
            }
        };
        Transaction low = JointVectors.receipt("payment").transaction();
        Transaction high = JointVectors.receipt("high-s").transaction();

        assertThat(low.isSignedFor(NETWORK, lenient)).isTrue();
        assertThat(high.isSignedFor(NETWORK, lenient)).isFalse();
    }

    /** The cache has one slot for all these keys. About half of them are not on the curve. */
    @Test
    void shouldNotConfuseCachedKeys() {
        PrivateKey secret = randomKey();
        byte[] digest = NETWORK.toBytes();
        byte[] key = Ecdsa.keyOf(secret).toBytes();
        var signature = Ecdsa.sign(secret, digest);

        for (int change = 0; change < 256; change++) {
            byte[] other = key.clone();
            other[change == 0 ? 0 : 32] ^= (byte) Math.max(1, change);

            assertThat(caching.verifyEcdsa(key, digest, signature)).isTrue();
            assertThat(caching.verifyEcdsa(other, digest, signature)).isFalse();
            assertThat(caching.verifyEcdsa(other, digest, signature)).isFalse();
        }
    }

    /** The code with which a node refuses the receipt's transaction in the receipt's block, or nothing. */
    private String refusalOf(String receipt) {
        try {
            ReceiptDocument document = ReceiptDocument.parse(receipt);
            byte[] bytes = HexFormat.of().parseHex(document.transaction());
            if (!refusalOf(bytes).isEmpty()) {
                return refusalOf(bytes);
            }
            Receipt parsed = Receipt.parse(receipt);
            Transaction transaction = parsed.transaction();
            String applied = apply(transaction, parsed.headers().getFirst().version(), funded(transaction.sender()));
            if (applied.equals(RejectionReason.UNKNOWN_VERSION.code())) {
                return applied;
            }
            parsed.verify(JointVectors.GENESIS);
            return "";
        } catch (InvalidReceiptException e) {
            return "receipt";
        }
    }

    private String refusalOf(byte[] bytes) {
        try {
            Transaction transaction = Transaction.decode(bytes);
            boolean isSigned = transaction.isSignedFor(NETWORK);
            assertThat(transaction.isSignedFor(NETWORK, caching)).isEqualTo(isSigned);
            return isSigned ? "" : RejectionReason.INVALID_SIGNATURE.code();
        } catch (MalformedException e) {
            return e.rejection().reason().code();
        }
    }

    private static StateOverlay funded(PublicKey account) {
        StateOverlay state = new StateOverlay(StateKey::absent);
        state.put(new AccountState(account, Amount.ofCoins(10), 0));
        return state;
    }

    private static String apply(Transaction transaction, int rules, StateOverlay state) {
        return StateTransition.apply(transaction, new BlockContext(rules, 0, "EXC"), state)
                        instanceof ExecutionResult.Rejected(Rejection why)
                ? why.reason().code()
                : "";
    }

    private Transaction randomTransaction() {
        List<PrivateKey> keys = Stream.generate(this::randomKey)
                .limit(1 + random.nextInt(JointPolicy.MAX_KEYS))
                .toList();
        JointPolicy policy = JointPolicy.of(
                1 + random.nextInt(keys.size()), keys.stream().map(Ecdsa::keyOf).toList());
        List<PrivateKey> signers = keys.subList(0, policy.required());
        int networkId = Genesis.networkId(NETWORK);
        String memo = "x".repeat(random.nextInt(257));
        if (random.nextBoolean()) {
            TransferBody body = TransferBody.of(networkId, policy.account(), 0, PublicKey.ZERO, Amount.ofMon(1))
                    .withMemo(memo);
            return body.withSignatures(JointSignatures.sign(policy, body.jointDigest(NETWORK), signers));
        }
        AssetOperation operation = new AssetOperation.Appoint(AssetId.ZERO, policy.account(), memo);
        AssetBody body =
                AssetBody.of(networkId, policy.account(), 0, Collections.nCopies(random.nextInt(3), operation));
        return body.withSignatures(JointSignatures.sign(policy, body.jointDigest(NETWORK), signers));
    }

    private PrivateKey randomKey() {
        byte[] secret = new byte[32];
        random.nextBytes(secret);
        return PrivateKey.of(secret);
    }
}
