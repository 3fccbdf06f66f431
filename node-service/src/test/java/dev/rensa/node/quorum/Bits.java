package dev.rensa.node.quorum;

import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.IntStream;

/** An immutable set of small numbers. Unlike {@link BitSet} it compares two sets without making a third. */
final class Bits {
    static final Bits NONE = new Bits(new long[0]);

    /** The last word is never 0. */
    private final long[] words;

    private Bits(long[] words) {
        this.words = words;
    }

    Bits with(int number) {
        if (contains(number)) {
            return this;
        }
        long[] more = Arrays.copyOf(words, Math.max(words.length, number / Long.SIZE + 1));
        more[number / Long.SIZE] |= 1L << number;
        return new Bits(more);
    }

    Bits plus(Bits other) {
        if (containsAll(other)) {
            return this;
        }
        long[] both = Arrays.copyOf(words, Math.max(words.length, other.words.length));
        for (int i = 0; i < other.words.length; i++) {
            both[i] |= other.words[i];
        }
        return new Bits(both);
    }

    Bits minus(Bits other) {
        if (!intersects(other)) {
            return this;
        }
        BitSet rest = BitSet.valueOf(words);
        rest.andNot(BitSet.valueOf(other.words));
        return new Bits(rest.toLongArray());
    }

    boolean contains(int number) {
        return number / Long.SIZE < words.length && (words[number / Long.SIZE] & 1L << number) != 0;
    }

    boolean containsAll(Bits other) {
        if (other.words.length > words.length) {
            return false;
        }
        for (int i = 0; i < other.words.length; i++) {
            if ((other.words[i] & ~words[i]) != 0) {
                return false;
            }
        }
        return true;
    }

    boolean intersects(Bits other) {
        for (int i = 0; i < Math.min(words.length, other.words.length); i++) {
            if ((words[i] & other.words[i]) != 0) {
                return true;
            }
        }
        return false;
    }

    boolean isEmpty() {
        return words.length == 0;
    }

    IntStream stream() {
        return BitSet.valueOf(words).stream();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Bits bits && Arrays.equals(words, bits.words);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(words);
    }

    @Override
    public String toString() {
        return BitSet.valueOf(words).toString();
    }
}
