/// Transactions that wait to be mined, by sender and nonce.
///
/// **A replacement cannot displace later transactions of its sender.** It may use only the balance that the
/// other pending transactions leave. Checking a replacement therefore takes the same short time for one pending
/// transaction and for twenty thousand.
///
/// **Every offer is planned before anything changes.** The plan contains what the offer would replace and
/// evict. A rejected offer changes nothing, and a dry run executes the same code without the last step.
///
/// **Only a transaction that can be mined pays its fee.** The fee of a queued one therefore counts for nothing.
/// Queued ones have a small share, and make room for every pending one.
///
/// **A fee buys only a part of mempool and block.** Customers may have no coins, so they cannot outbid anybody.
/// In a full mempool fees decide among senders with up to 64 KiB, and larger senders share the rest by bytes. An
/// idle mempool has no such limit, so a large payout is not slowed down. `Selection` shares a block likewise.
///
/// **Version 2 is applied after its sender's own pending transactions.** A `Projection` holds that state until
/// the next block, so a chain of dependent transactions costs linear work. Other senders do not count, as with
/// coins. A coin payment depends only on nonce and balance, so it needs no projection.
///
/// **Checks have budgets, because transactions can be free.** Offers, rechecks and selection each get a
/// `Workload`. An offer beyond the budget or behind a nonce gap is accepted unchecked. Refusing it would leave a
/// gap on nodes that are a block behind. Selection applies everything again, so no block depends on a check here.
/// An attempt is charged only for the operations that ran. Failures pay no fee, so in selection they have an
/// allowance of their own and cannot use up the work of a block.
///
/// **A failing transaction is dropped, not parked.** Parked transactions would have to be checked after every
/// block. All nodes recheck in turns after each block and tick, and a leader drops what fails in its draft. The
/// sender's later nonces are then queued, so they are no reason to propose a block.
///
/// **Fee advice comes from two visible figures.** These are the mempool's content compared with the space of
/// the next blocks, and whether recent blocks were full. Without competition the advice is the minimum fee of
/// the genesis. A few senders who flood are no competition, because they cannot take the last quarter of a block.
///
/// **Rejections and departures are remembered separately.** A rejected transaction costs its sender nothing. In
/// a common memory, rejected ones could displace the reasons why accepted transactions left.
@NullMarked
package dev.rensa.node.mempool;

import org.jspecify.annotations.NullMarked;
