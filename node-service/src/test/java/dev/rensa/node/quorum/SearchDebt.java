package dev.rensa.node.quorum;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * What a validator's run needs from the other validators. Runs can happen together if no two have a debt in common.
 *
 * @param unsigned one bit for each certificate of the history that the run has not signed. A quorum of four or five
 *     validators lacks one vote at most, so all others must have signed it
 * @param answers one bit for each loss, sender and position. The sender has the bits up to its position at the loss. The
 *     empty validator has the bits of the positions that it had not reached when it counted the sender's answer
 */
record SearchDebt(long unsigned, Bits answers) {

    static final SearchDebt NONE = new SearchDebt(0, Bits.NONE);

    SearchDebt plus(long certificates) {
        return new SearchDebt(unsigned | certificates, answers);
    }

    SearchDebt plus(Bits positions) {
        return new SearchDebt(unsigned, answers.plus(positions));
    }

    boolean isWithin(SearchDebt other) {
        return (unsigned & ~other.unsigned) == 0 && other.answers.containsAll(answers);
    }

    boolean fits(SearchDebt other) {
        return (unsigned & other.unsigned) == 0 && !answers.intersects(other.answers);
    }

    /** The debt of one key on two volumes. It has signed what it has signed on either. */
    SearchDebt withSameKey(SearchDebt other) {
        return new SearchDebt(unsigned & other.unsigned, answers.plus(other.answers));
    }

    /** The least debts of one key that has a run from each list. */
    static List<SearchDebt> ofSameKey(List<SearchDebt> ones, List<SearchDebt> others) {
        List<SearchDebt> least = new ArrayList<>();
        ones.forEach(one -> others.forEach(other -> addIfLeast(least, one.withSameKey(other))));
        return least;
    }

    /** The least debts of different keys that have a run from each list. Empty if no such runs fit together. */
    static List<SearchDebt> ofDifferentKeys(List<SearchDebt> ones, List<SearchDebt> others) {
        List<SearchDebt> least = new ArrayList<>();
        for (SearchDebt one : ones) {
            for (SearchDebt other : others) {
                if (one.fits(other)) {
                    addIfLeast(least, one.plus(other.unsigned).plus(other.answers));
                }
            }
        }
        return least;
    }

    /** Leaves out each debt that includes another. */
    static List<SearchDebt> least(Collection<SearchDebt> debts) {
        List<SearchDebt> least = new ArrayList<>();
        debts.forEach(debt -> addIfLeast(least, debt));
        return least;
    }

    private static void addIfLeast(List<SearchDebt> least, SearchDebt debt) {
        for (SearchDebt known : least) {
            if (known.isWithin(debt)) {
                return;
            }
        }
        least.removeIf(debt::isWithin);
        least.add(debt);
    }
}
