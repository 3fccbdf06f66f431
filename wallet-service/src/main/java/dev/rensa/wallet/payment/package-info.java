/// What happens between a valid request and the transfer writer: spending policies, approvals and the faucet.
///
/// **The policy is checked before anything is accepted.** An amount is counted against the daily limit first, and
/// released
/// only if it is certain that nothing was accepted. A crash can therefore count too much, but never too little.
@NullMarked
package dev.rensa.wallet.payment;

import org.jspecify.annotations.NullMarked;
