package dev.rensa.protocol.execution;

import dev.rensa.protocol.verdict.Rejection;
import java.util.List;

/** The result of applying a transaction to a state. */
public sealed interface ExecutionResult {

    /** The sender's nonce is used, and the state contains all these effects. */
    record Applied(List<Effect> effects) implements ExecutionResult {}

    /** The transaction breaks a rule, and the state is unchanged. */
    record Rejected(Rejection rejection) implements ExecutionResult {}
}
