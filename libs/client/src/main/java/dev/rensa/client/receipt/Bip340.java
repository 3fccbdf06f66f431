package dev.rensa.client.receipt;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;

/** Verifies Schnorr signatures on secp256k1, as BIP-340 specifies. */
final class Bip340 {

    private static final BigInteger P = hex("fffffffffffffffffffffffffffffffffffffffffffffffffffffffefffffc2f");
    private static final BigInteger N = hex("fffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141");
    private static final Point G = new Point(
            hex("79be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798"),
            hex("483ada7726a3c4655da4fbfc0e1108a8fd17b448a68554199c47d08ffb10d4b8"),
            BigInteger.ONE);
    private static final Point INFINITY = new Point(BigInteger.ONE, BigInteger.ONE, BigInteger.ZERO);

    private Bip340() {}

    static boolean verify(byte[] key, byte[] message, byte[] signature) {
        byte[] nonce = Arrays.copyOf(signature, ProofBytes.HASH_BYTES);
        BigInteger x = new BigInteger(1, key);
        BigInteger r = new BigInteger(1, nonce);
        BigInteger s = new BigInteger(1, signature, ProofBytes.HASH_BYTES, ProofBytes.HASH_BYTES);
        BigInteger square = x.pow(3).add(BigInteger.valueOf(7)).mod(P);
        BigInteger y = square.modPow(P.add(BigInteger.ONE).shiftRight(2), P);
        if (x.compareTo(P) >= 0
                || r.compareTo(P) >= 0
                || s.compareTo(N) >= 0
                || !times(y, y).equals(square)) {
            return false;
        }
        BigInteger e = new BigInteger(1, ProofBytes.tagged("BIP0340/challenge", nonce, key, message)).mod(N);
        // The point s·G − e·key. The key's point has an even y, so its negative has an odd one.
        Point negative = new Point(x, y.testBit(0) ? y : P.subtract(y), BigInteger.ONE);
        List<Point> summands = List.of(INFINITY, G, negative, G.plus(negative));
        Point sum = INFINITY;
        for (int bit = 255; bit >= 0; bit--) {
            sum = sum.twice().plus(summands.get((s.testBit(bit) ? 1 : 0) + (e.testBit(bit) ? 2 : 0)));
        }
        if (sum.isInfinity()) {
            return false;
        }
        BigInteger inverse = sum.z.modInverse(P);
        return times(sum.x, inverse.pow(2)).equals(r)
                && !times(sum.y, inverse.pow(3)).testBit(0);
    }

    /** A point in Jacobian coordinates, which need no division. */
    private record Point(BigInteger x, BigInteger y, BigInteger z) {

        boolean isInfinity() {
            return z.signum() == 0;
        }

        Point twice() {
            BigInteger yy = times(y, y);
            BigInteger s = times(x, yy.shiftLeft(2));
            BigInteger m = times(x, x.multiply(BigInteger.valueOf(3)));
            BigInteger x2 = m.multiply(m).subtract(s.shiftLeft(1)).mod(P);
            BigInteger y2 = m.multiply(s.subtract(x2))
                    .subtract(yy.multiply(yy).shiftLeft(3))
                    .mod(P);
            return new Point(x2, y2, times(y, z.shiftLeft(1)));
        }

        Point plus(Point other) {
            if (isInfinity() || other.isInfinity()) {
                return isInfinity() ? other : this;
            }
            BigInteger zz = times(z, z);
            BigInteger otherZz = times(other.z, other.z);
            BigInteger u = times(x, otherZz);
            BigInteger s = times(y, other.z.multiply(otherZz));
            BigInteger h = other.x.multiply(zz).subtract(u).mod(P);
            BigInteger r = other.y.multiply(z).multiply(zz).subtract(s).mod(P);
            if (h.signum() == 0) {
                return r.signum() == 0 ? twice() : INFINITY;
            }
            BigInteger hh = times(h, h);
            BigInteger hhh = times(h, hh);
            BigInteger v = times(u, hh);
            BigInteger x3 = r.multiply(r).subtract(hhh).subtract(v.shiftLeft(1)).mod(P);
            BigInteger y3 = r.multiply(v.subtract(x3)).subtract(s.multiply(hhh)).mod(P);
            return new Point(x3, y3, times(h, z.multiply(other.z)));
        }
    }

    private static BigInteger times(BigInteger a, BigInteger b) {
        return a.multiply(b).mod(P);
    }

    private static BigInteger hex(String digits) {
        return new BigInteger(digits, 16);
    }
}
