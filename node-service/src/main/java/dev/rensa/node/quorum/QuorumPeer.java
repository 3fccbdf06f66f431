package dev.rensa.node.quorum;

import dev.rensa.node.quorum.finality.VotingConsensus;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.VoteKind;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Predicate;

/** What the consensus keeps about one connection. All of it is bounded. Writer thread only. */
final class QuorumPeer {

    /** Twice the certificates of one response with headers, because announcements can come between the two. */
    private static final int MAX_OFFERED = 2 * VotingConsensus.MAX_PROOFS;

    /** An honest validator asks a few times a second. Its requests are short, but the answers can be long. */
    private static final int MAX_ANSWERS_PER_SECOND = 20;

    /** Shorter than an answer counts in {@link Attendance}. */
    private static final long QUESTION_PAUSE_MILLIS = 1_000;

    private final CertifiedLink certified;

    /** Unverified certificates for the headers that the peer sends next, oldest first. */
    private final SequencedMap<BlockHash, Certificate> offered = new LinkedHashMap<>();

    private final ForkSearch forkSearch = new ForkSearch();

    private long second;
    private int answers;
    private long nextQuestionMillis = Long.MIN_VALUE;

    QuorumPeer(CertifiedLink certified) {
        this.certified = certified;
    }

    /** The link for the rest of the node. */
    CertifiedLink certified() {
        return certified;
    }

    Map<BlockHash, Certificate> offered() {
        return offered;
    }

    ForkSearch forkSearch() {
        return forkSearch;
    }

    void offers(Certificate certificate) {
        if (certificate.statement().kind() == VoteKind.FINALIZE) {
            offered.putLast(certificate.statement().block(), certificate);
        }
        if (offered.size() > MAX_OFFERED) {
            offered.pollFirstEntry();
        }
    }

    /**
     * Forgets the oldest certificates while their headers are stored. An honest peer sends each header after its
     * certificate, so this leaves only the newest. One look-up at most is in vain, whatever a peer has offered.
     */
    void forgetUsed(Predicate<BlockHash> isStored) {
        while (!offered.isEmpty() && isStored.test(offered.firstEntry().getKey())) {
            offered.pollFirstEntry();
        }
    }

    /** Returns true once per pause. */
    boolean takeQuestion(long nowMillis) {
        boolean isDue = nowMillis >= nextQuestionMillis;
        if (isDue) {
            nextQuestionMillis = nowMillis + QUESTION_PAUSE_MILLIS;
        }
        return isDue;
    }

    /** Counts a request, and returns whether it is answered. A peer repeats the requests that it still needs. */
    boolean takeAnswer(long nowMillis) {
        if (nowMillis / 1_000 != second) {
            second = nowMillis / 1_000;
            answers = 0;
        }
        return ++answers <= MAX_ANSWERS_PER_SECOND;
    }
}
