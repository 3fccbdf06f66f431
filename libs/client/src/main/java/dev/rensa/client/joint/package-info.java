/**
 * Accounts that need m of n signers. These classes talk to a node, because no wallet service signs for such an account.
 *
 * <p>A signer trusts only its own {@link dev.rensa.client.joint.JointAccount}, which holds the genesis and the policy. A
 * {@link dev.rensa.client.joint.Proposal} comes from other people, so it is always read against that account, and has no
 * description of its own. A node is not trusted either: a receipt proves each final outcome.
 *
 * <p>Signing can take days, so a proposal that the ledger would refuse is not made. The library does not depend on the
 * protocol's module, and therefore repeats its rules in {@code AssetBook} and the two planners. {@code LedgerRulesTest}
 * compares them with the real rules on random ledgers.
 */
@NullMarked
package dev.rensa.client.joint;

import org.jspecify.annotations.NullMarked;
