package dev.rensa.client.error;

import org.jspecify.annotations.Nullable;

/**
 * A call of the library did not succeed. No message contains a key.
 *
 * <table>
 * <caption>What happened to a payment</caption>
 * <tr><td>{@link RefusalException}<td>this call paid nothing; correct the request
 * <tr><td>{@link WalletUnavailableException}<td>this call paid nothing; repeat it later
 * <tr><td>{@link UnknownOutcomeException}<td>unknown; repeat it with the same idempotency key
 * <tr><td>{@link ApprovalPendingException}<td>it is paid when a second person approves it
 * <tr><td>{@link NotFinalException}<td>accepted, and may still be paid; wait longer
 * <tr><td>{@link PaymentFailedException}<td>ended unpaid; a new attempt needs a new idempotency key
 * <tr><td>{@link PayoutIncompleteException}<td>some lines are open or unpaid
 * <tr><td>{@link SaleNotFinalException}<td>a till's sale or refund is accepted, and may still be carried out
 * <tr><td>{@link SaleFailedException}<td>a till's sale or refund has ended without effect
 * </table>
 */
public abstract class RensaException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** Creates one with a sentence for people. */
    protected RensaException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
