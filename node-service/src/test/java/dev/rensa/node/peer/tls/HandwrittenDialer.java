package dev.rensa.node.peer.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.HexFormat;
import javax.crypto.Cipher;
import javax.crypto.KeyAgreement;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** The dialer of a TLS 1.3 handshake (RFC 8446). Unlike the JDK's, it can put many messages into one record. */
final class HandwrittenDialer {

    /** Offers only TLS_AES_128_GCM_SHA256, ECDSA on P-256, and X25519. The key's 32 bytes follow. */
    private static final String HELLO = "0100006c0303" + "00".repeat(32) + "00" + "00021301" + "0100" + "0041"
            + "002b0003020304" + "000d000400020403" + "000a00040002001d" + "003300260024001d0020";

    private static final byte[] HANDSHAKE = {22};
    private static final byte[] ZEROS = new byte[32];
    private static final int HEADER_BYTES = 5;
    private static final int TAG_BYTES = 16;

    private final ByteArrayOutputStream transcript = new ByteArrayOutputStream();
    private final byte[] finished;
    private final byte[] handshakeSecret;
    private final byte[] trafficSecret;

    /** Greets a listener, and reads its answer. */
    HandwrittenDialer(EmbeddedChannel listener) throws GeneralSecurityException {
        KeyPair pair = KeyPairGenerator.getInstance("X25519").generateKeyPair();
        byte[] hello =
                join(HexFormat.of().parseHex(HELLO), tail(pair.getPublic().getEncoded()));
        listener.writeInbound(Unpooled.wrappedBuffer(header(22, hello.length), hello));
        ByteBuf answer = Unpooled.buffer();
        for (ByteBuf part = listener.readOutbound(); part != null; part = listener.readOutbound()) {
            answer.writeBytes(part);
            part.release();
        }
        byte[] theirHello = nextRecord(answer);
        transcript.writeBytes(join(hello, theirHello));
        byte[] secret = nextSecret(hmac(ZEROS, ZEROS), agree(pair, tail(theirHello)));
        handshakeSecret = derive(secret, "c hs traffic");
        byte[] theirs = derive(secret, "s hs traffic");
        for (int number = 0; answer.isReadable(); number++) {
            byte[] sealed = nextRecord(answer);
            byte[] padded =
                    cipher(Cipher.DECRYPT_MODE, theirs, number, sealed.length).doFinal(sealed);
            int type = padded.length - 1;
            while (padded[type] == 0) {
                type--;
            }
            transcript.write(padded, 0, type);
        }
        byte[] proof = hmac(expand(handshakeSecret, "finished", new byte[0], 32), hash(transcript.toByteArray()));
        finished = join(new byte[] {20, 0, 0, 32}, proof);
        trafficSecret = derive(nextSecret(secret, ZEROS), "c ap traffic");
    }

    /** The record that ends the handshake, with further messages in it. */
    ByteBuf finish(byte[] more) throws GeneralSecurityException {
        return seal(handshakeSecret, join(finished, more));
    }

    /** The first record after the handshake. */
    ByteBuf first(byte[] messages) throws GeneralSecurityException {
        return seal(trafficSecret, messages);
    }

    private static ByteBuf seal(byte[] secret, byte[] messages) throws GeneralSecurityException {
        byte[] plain = join(messages, HANDSHAKE);
        int length = plain.length + TAG_BYTES;
        return Unpooled.wrappedBuffer(
                header(23, length),
                cipher(Cipher.ENCRYPT_MODE, secret, 0, length).doFinal(plain));
    }

    private static Cipher cipher(int mode, byte[] secret, int number, int length) throws GeneralSecurityException {
        byte[] nonce = expand(secret, "iv", new byte[0], 12);
        nonce[11] ^= (byte) number;
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(
                mode,
                new SecretKeySpec(expand(secret, "key", new byte[0], 16), "AES"),
                new GCMParameterSpec(8 * TAG_BYTES, nonce));
        cipher.updateAAD(header(23, length));
        return cipher;
    }

    private static byte[] agree(KeyPair own, byte[] theirs) throws GeneralSecurityException {
        byte[] encoded = own.getPublic().getEncoded();
        System.arraycopy(theirs, 0, encoded, encoded.length - theirs.length, theirs.length);
        KeyAgreement agreement = KeyAgreement.getInstance("X25519");
        agreement.init(own.getPrivate());
        agreement.doPhase(KeyFactory.getInstance("X25519").generatePublic(new X509EncodedKeySpec(encoded)), true);
        return agreement.generateSecret();
    }

    private static byte[] nextSecret(byte[] secret, byte[] input) throws GeneralSecurityException {
        return hmac(expand(secret, "derived", hash(new byte[0]), 32), input);
    }

    private byte[] derive(byte[] secret, String label) throws GeneralSecurityException {
        return expand(secret, label, hash(transcript.toByteArray()), 32);
    }

    private static byte[] expand(byte[] secret, String label, byte[] context, int length)
            throws GeneralSecurityException {
        byte[] name = ("tls13 " + label).getBytes(US_ASCII);
        ByteBuffer info = ByteBuffer.allocate(name.length + context.length + 5).putShort((short) length);
        info.put((byte) name.length)
                .put(name)
                .put((byte) context.length)
                .put(context)
                .put((byte) 1);
        return Arrays.copyOf(hmac(secret, info.array()), length);
    }

    private static byte[] hmac(byte[] key, byte[] data) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key, "HmacSHA256"));
        return mac.doFinal(data);
    }

    private static byte[] hash(byte[] data) throws GeneralSecurityException {
        return MessageDigest.getInstance("SHA-256").digest(data);
    }

    private static byte[] nextRecord(ByteBuf records) {
        return ByteBufUtil.getBytes(records.readSlice(records.skipBytes(3).readUnsignedShort()));
    }

    private static byte[] header(int type, int length) {
        return ByteBuffer.allocate(HEADER_BYTES)
                .put((byte) type)
                .putShort((short) 0x0303)
                .putShort((short) length)
                .array();
    }

    /** An X25519 key is at the end of its X.509 form, and of the JDK's ServerHello. */
    private static byte[] tail(byte[] bytes) {
        return Arrays.copyOfRange(bytes, bytes.length - 32, bytes.length);
    }

    private static byte[] join(byte[] first, byte[] second) {
        return ByteBuffer.allocate(first.length + second.length)
                .put(first)
                .put(second)
                .array();
    }
}
