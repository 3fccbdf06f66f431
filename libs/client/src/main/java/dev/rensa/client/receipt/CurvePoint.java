package dev.rensa.client.receipt;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/** A point of secp256k1 in Jacobian coordinates, which need no division. */
record CurvePoint(BigInteger x, BigInteger y, BigInteger z) {

    /** The number of points. */
    static final BigInteger N = hex("fffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141");

    private static final BigInteger P = hex("fffffffffffffffffffffffffffffffffffffffffffffffffffffffefffffc2f");
    private static final CurvePoint G = new CurvePoint(
            hex("79be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798"),
            hex("483ada7726a3c4655da4fbfc0e1108a8fd17b448a68554199c47d08ffb10d4b8"),
            BigInteger.ONE);
    private static final CurvePoint INFINITY = new CurvePoint(BigInteger.ONE, BigInteger.ONE, BigInteger.ZERO);

    /** The point with this x and an odd or even y. Empty if the curve has none. */
    static Optional<CurvePoint> at(BigInteger x, boolean isOdd) {
        BigInteger square = x.pow(3).add(BigInteger.valueOf(7)).mod(P);
        BigInteger y = square.modPow(P.add(BigInteger.ONE).shiftRight(2), P);
        return x.compareTo(P) < 0 && times(y, y).equals(square)
                ? Optional.of(new CurvePoint(x, y.testBit(0) == isOdd ? y : P.subtract(y), BigInteger.ONE))
                : Optional.empty();
    }

    /** The point a·G + b·this, with z = 1. Empty at infinity. */
    Optional<CurvePoint> combine(BigInteger a, BigInteger b) {
        List<CurvePoint> summands = List.of(INFINITY, G, this, G.plus(this));
        CurvePoint sum = INFINITY;
        for (int bit = 255; bit >= 0; bit--) {
            sum = sum.twice().plus(summands.get((a.testBit(bit) ? 1 : 0) + (b.testBit(bit) ? 2 : 0)));
        }
        if (sum.isInfinity()) {
            return Optional.empty();
        }
        BigInteger inverse = sum.z.modInverse(P);
        return Optional.of(new CurvePoint(times(sum.x, inverse.pow(2)), times(sum.y, inverse.pow(3)), BigInteger.ONE));
    }

    private boolean isInfinity() {
        return z.signum() == 0;
    }

    private CurvePoint twice() {
        BigInteger yy = times(y, y);
        BigInteger s = times(x, yy.shiftLeft(2));
        BigInteger m = times(x, x.multiply(BigInteger.valueOf(3)));
        BigInteger x2 = m.multiply(m).subtract(s.shiftLeft(1)).mod(P);
        BigInteger y2 = m.multiply(s.subtract(x2))
                .subtract(yy.multiply(yy).shiftLeft(3))
                .mod(P);
        return new CurvePoint(x2, y2, times(y, z.shiftLeft(1)));
    }

    private CurvePoint plus(CurvePoint other) {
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
        return new CurvePoint(x3, y3, times(h, z.multiply(other.z)));
    }

    private static BigInteger times(BigInteger a, BigInteger b) {
        return a.multiply(b).mod(P);
    }

    private static BigInteger hex(String digits) {
        return new BigInteger(digits, 16);
    }
}
