package dev.rensa.protocol.joint;

/**
 * A policy of a joint account, with its place among the account's policies. An account that returns to an earlier policy
 * gets a new number, so what was signed under the earlier one stays invalid.
 *
 * @param number how often the account had changed its policy before this one; 0 for the policy whose hash it is
 */
public record PolicyRevision(long number, JointPolicy policy) {

    public static PolicyRevision first(JointPolicy policy) {
        return new PolicyRevision(0, policy);
    }

    public boolean isFirst() {
        return number == 0;
    }

    /** What a change to another policy makes of this. */
    public PolicyRevision followedBy(JointPolicy next) {
        return new PolicyRevision(number + 1, next);
    }
}
