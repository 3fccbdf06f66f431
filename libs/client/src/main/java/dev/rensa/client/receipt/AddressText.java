package dev.rensa.client.receipt;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Addresses in bech32m (BIP-350): the prefix, the version 1, and the key in 52 symbols. */
final class AddressText {

    private static final String ALPHABET = "qpzry9x8gf2tvdw0s3jn54khce6mua7l";
    private static final int[] GENERATORS = {0x3b6a57b2, 0x26508e6d, 0x1ea119fa, 0x3d4233dd, 0x2a1462b3};
    private static final int KEY_SYMBOLS = 52;
    private static final int CHECK_SYMBOLS = 6;

    private AddressText() {}

    static String of(String prefix, byte[] key) {
        BigInteger padded = new BigInteger(1, key).shiftLeft(4);
        StringBuilder data = new StringBuilder("p");
        for (int i = KEY_SYMBOLS - 1; i >= 0; i--) {
            data.append(ALPHABET.charAt(padded.shiftRight(5 * i).intValue() & 31));
        }
        int checksum = Stream.of(
                                prefix.chars().map(c -> c >> 5),
                                IntStream.of(0),
                                prefix.chars().map(c -> c & 31),
                                data.toString().chars().map(ALPHABET::indexOf),
                                IntStream.of(new int[CHECK_SYMBOLS]))
                        .flatMapToInt(symbols -> symbols)
                        .reduce(1, AddressText::step)
                ^ 0x2bc830a3;
        for (int i = CHECK_SYMBOLS - 1; i >= 0; i--) {
            data.append(ALPHABET.charAt((checksum >> (5 * i)) & 31));
        }
        return prefix + "1" + data;
    }

    /** The key of an address. Any other text than the address of exactly this key is refused. */
    static byte[] key(String prefix, String address) {
        int start = prefix.length() + 2;
        ProofBytes.require(address.length() == start + KEY_SYMBOLS + CHECK_SYMBOLS, "an address has the wrong length");
        BigInteger padded = BigInteger.ZERO;
        for (int i = start; i < start + KEY_SYMBOLS; i++) {
            int symbol = ALPHABET.indexOf(Character.toLowerCase(address.charAt(i)));
            padded = padded.shiftLeft(5).add(BigInteger.valueOf(Math.max(symbol, 0)));
        }
        byte[] signed = padded.shiftRight(4).setBit(256).toByteArray();
        byte[] key = Arrays.copyOfRange(signed, 1, signed.length);
        ProofBytes.require(of(prefix, key).equalsIgnoreCase(address), "an address is not of this network");
        return key;
    }

    private static int step(int checksum, int symbol) {
        int next = ((checksum & 0x1ffffff) << 5) ^ symbol;
        for (int bit = 0; bit < GENERATORS.length; bit++) {
            next ^= ((checksum >> (25 + bit)) & 1) == 1 ? GENERATORS[bit] : 0;
        }
        return next;
    }
}
