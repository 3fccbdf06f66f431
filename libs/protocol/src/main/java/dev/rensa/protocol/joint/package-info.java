/**
 * Joint accounts, which pay with the signatures of m of n keys (docs/internals/protocol-joint.md).
 *
 * <p>The account is the hash of its first policy, and each transaction repeats the policy that signs it. So signatures
 * are checked without the state, in parallel and in receipts. The state only says whether that policy is the present one.
 */
@NullMarked
package dev.rensa.protocol.joint;

import org.jspecify.annotations.NullMarked;
