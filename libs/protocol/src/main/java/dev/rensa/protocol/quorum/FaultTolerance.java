package dev.rensa.protocol.quorum;

/** What a number of validators can withstand. For example, a quorum of four is three, and one may be malicious. */
public record FaultTolerance(int validators) {

    /** How many may be malicious without harm to the ledger. */
    public int malicious() {
        return (validators - 1) / 3;
    }

    /** The matching votes that a decision needs. Any two quorums share an honest validator. */
    public int quorum() {
        return (validators + malicious()) / 2 + 1;
    }

    /** How many may be down while the others make blocks. */
    public int down() {
        return validators - quorum();
    }

    /** The figures for an operator who chooses the validators. */
    public String inWords() {
        return "With " + validators + (validators == 1 ? " validator, " : " validators, ") + down()
                + " may be down and " + malicious() + " may be malicious."
                + (malicious() == 0 ? " A network needs 4 validators to tolerate a malicious one." : "");
    }
}
