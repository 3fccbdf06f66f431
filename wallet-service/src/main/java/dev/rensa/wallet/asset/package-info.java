/// Requests for assets: what was requested, which lots pay it, and what a transaction made of it. No I/O.
///
/// **A request names amounts, and a plan names lots.** The plan is made when the request is accepted. If the ledger
/// refuses it later, the wallet signs another plan with the same nonce, so at most one of them is mined.
///
/// **A policy gives a reclaim of everything a ceiling, not an amount.** The request is then recognised with any amount,
/// and still succeeds if the holder spends a part meanwhile.
///
/// **A refund gets its lots from its sale**, before it reaches the planner. The request stays one operation without a
/// lot. It is then recognised with any lots, although a repetition finds another part of the sale left.
///
/// **The protocol's own rules check a plan**, on the entries that it reads (`PlanningState`). A dry run would give a
/// signed transaction to a node before the wallet has stored it.
///
/// **The lines of a payout are packed by the request alone.** A repeated payout then has the same transactions, also if
/// the database has forgotten the first one.
@NullMarked
package dev.rensa.wallet.asset;

import org.jspecify.annotations.NullMarked;
