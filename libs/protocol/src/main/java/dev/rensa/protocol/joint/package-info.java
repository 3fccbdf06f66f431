/**
 * Joint accounts, which pay with the signatures of m of n keys (docs/internals/protocol-joint.md).
 *
 * <p>The account is the hash of its policy, and each transaction repeats the policy. So the state has nothing new, and
 * signatures are still checked without it, in parallel and in receipts. The price is that a policy never changes.
 */
@NullMarked
package dev.rensa.protocol.joint;

import org.jspecify.annotations.NullMarked;
