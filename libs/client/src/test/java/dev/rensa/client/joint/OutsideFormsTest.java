package dev.rensa.client.joint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.client.amount.Coins;
import dev.rensa.client.error.JointException;
import dev.rensa.protocol.transaction.Transaction;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.stream.IntStream;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.signers.PlainDSAEncoding;
import org.bouncycastle.crypto.signers.StandardDSAEncoding;
import org.bouncycastle.math.ec.ECPoint;
import org.bouncycastle.util.Arrays;
import org.bouncycastle.util.BigIntegers;
import org.junit.jupiter.api.Test;

/** Bouncy Castle plays the outside signer, and the nodes' code verifies. {@code -Dseed=N} repeats a run. */
class OutsideFormsTest {

    private static final ECDomainParameters CURVE = new ECDomainParameters(CustomNamedCurves.getByName("secp256k1"));
    private static final BigInteger N = CURVE.getN();
    private static final BigInteger SECRET =
            new BigInteger(1, Treasury.KEYS.get(0).toBytes());
    private static final HexFormat HEX = HexFormat.of();

    private final Treasury treasury = new Treasury();

    @Test
    void shouldAcceptAThousandSignaturesOfAllForms() throws IOException {
        long seed = Long.getLong("seed", System.nanoTime());
        System.out.println("seed " + seed);
        Random random = new Random(seed);
        Proposal proposal = Treasury.signed(treasury.propose().pay(Coins.of(1), treasury.account.address(), ""), 1);
        BigInteger digest = new BigInteger(1, proposal.digest());
        BigInteger k = new BigInteger(255, random);
        ECPoint point = CURVE.getG().multiply(k);
        int[] counts = new int[3];

        // By chance only one r or s of 256 is short, so every fourth signature waits for one.
        for (int made = 0; made < 1_000; ) {
            k = k.add(BigInteger.ONE);
            point = point.add(CURVE.getG()).normalize();
            BigInteger r = point.getAffineXCoord().toBigInteger().mod(N);
            BigInteger s =
                    k.modInverse(N).multiply(digest.add(r.multiply(SECRET))).mod(N);
            if (made % 4 == 0 && r.min(s).bitLength() > 248) {
                continue;
            }
            counts[0] += s.bitLength() == 256 ? 1 : 0;
            counts[1] += r.bitLength() <= 248 ? 1 : 0;
            counts[2] += s.bitLength() <= 248 ? 1 : 0;
            List<byte[]> forms = signatures(r, s);

            String signed = proposal.withSignature(forms.get(random.nextInt(forms.size())))
                    .transaction();

            assertThat(Transaction.decode(HEX.parseHex(signed)).isSignedFor(treasury.network))
                    .as("seed %d", seed)
                    .isTrue();
            made++;
        }
        assertThat(IntStream.of(counts)).allMatch(count -> count > 50);
    }

    private static List<byte[]> signatures(BigInteger r, BigInteger s) throws IOException {
        byte[] der = StandardDSAEncoding.INSTANCE.encode(N, r, s);
        byte[] raw = PlainDSAEncoding.INSTANCE.encode(N, r, s);
        List<byte[]> forms = encodings(
                der, raw, Arrays.concatenate(BigIntegers.asUnsignedByteArray(r), BigIntegers.asUnsignedByteArray(s)));
        forms.add(json("{'KeyId':'arn','Signature':'%s','SigningAlgorithm':'ECDSA_SHA_256'}", base64(der)));
        forms.add(json("{'signature':'%s','signatureCrc32c':'1'}", base64(der)));
        forms.add(json("key/1\t%s\tECDSA_SHA_256\n", base64(der)));
        forms.add(json(
                "{'kid':'k','value':'%s'}",
                Base64.getUrlEncoder().withoutPadding().encodeToString(raw)));
        return forms;
    }

    @Test
    void shouldReadEachFormOfAKeyAndRefuseOtherCurves() throws IOException, GeneralSecurityException {
        ECPoint point = CURVE.getG().multiply(SECRET).normalize();
        byte[] whole = point.getEncoded(false);
        byte[] der = new SubjectPublicKeyInfo(
                        new AlgorithmIdentifier(X9ObjectIdentifiers.id_ecPublicKey, SECObjectIdentifiers.secp256k1),
                        whole)
                .getEncoded();
        String pem = "-----BEGIN PUBLIC KEY-----\n" + Base64.getMimeEncoder().encodeToString(der)
                + "\n-----END PUBLIC KEY-----\n";
        List<byte[]> forms =
                encodings(der, whole, point.getEncoded(true), Arrays.concatenate(new byte[] {4, 65}, whole));
        forms.add(json("%s", pem));
        forms.add(json("{'PublicKey':'%s','KeySpec':'ECC_SECG_P256K1'}", base64(der)));
        forms.add(json("{'pem':'%s'}", pem.replace("\r", "").replace("\n", "\\n")));
        forms.add(json(
                "{'key':{'crv':'P-256K','x':'%s','y':'%s'}}",
                base64(point.getXCoord().getEncoded()), base64(point.getYCoord().getEncoded())));

        assertThat(forms).allSatisfy(form -> assertThat(Signer.of("s0", form)).isEqualTo(Treasury.signer(0)));

        whole[64]++;
        byte[] otherCurve =
                KeyPairGenerator.getInstance("EC").generateKeyPair().getPublic().getEncoded();
        for (byte[] wrong : List.of(whole, otherCurve, HEX.parseHex("02" + "0".repeat(64)))) {
            assertThatThrownBy(() -> Signer.of("s0", wrong))
                    .isInstanceOf(JointException.class)
                    .hasMessageContaining("curve");
        }
        assertThatThrownBy(() -> Signer.of("s0", new byte[0])).hasMessageContaining("no readable public key");
    }

    private static List<byte[]> encodings(byte[]... values) {
        List<byte[]> forms = new ArrayList<>();
        for (byte[] value : values) {
            forms.add(value);
            forms.add(json("%s\n", HEX.withUpperCase().formatHex(value)));
            forms.add(json("%s\r\n", base64(value)));
            forms.add(json("\u200B%s\u00A0\r\n", base64(value)));
            forms.add(("\uFEFF0x" + HEX.formatHex(value)).getBytes(StandardCharsets.UTF_16LE));
        }
        return forms;
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    private static byte[] json(String pattern, String... values) {
        String text = pattern.replace('\'', '"');
        for (String value : values) {
            text = text.replaceFirst("%s", Matcher.quoteReplacement(value));
        }
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
