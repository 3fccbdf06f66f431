/// The running service: configuration, lifecycle, threads, health and metrics.
///
/// **One writer thread.** All changes of the chain, the mempool and the peers' state happen there. The logic
/// needs no locks, and a test can replay every order of events. Signature checks are the only expensive part.
/// They run on all cores before data reaches the writer, and a transaction from the mempool is not checked
/// again when a block contains it.
///
/// **Signatures of blocks are checked before those of transactions.** With one queue, blocks waited for seconds
/// of relayed transactions under full load, and a network of three stopped finding blocks. Ids with valid
/// signatures are remembered for some seconds. A node that catches up remembers none, because nothing it checks
/// was checked before.
///
/// **Liveness does not depend on peers.** A node without peers can be ready, because some node has to be the
/// first of a network.
///
/// **The mempool is saved while the node runs**, at most every 10 s and only after changes. An out-of-memory
/// kill or a lost machine leaves no time to save it at the end.
///
/// **Quarkus' scheduler runs the periodic jobs of the service** (`NodeJobs`). Timeouts and timers of the logic
/// use `Timers` instead, because the simulation replaces them with a virtual clock. The scheduler counts whole
/// seconds of the wall clock, so `SchedulerFallback` runs the jobs after the clock was set back. The extra searches
/// of a node that has just started or has no peer use their own thread. `Discovery` keeps all searches apart.
///
/// **Two listeners are set after construction.** The transport delivers to the logic, and the search needs the
/// transport. The search therefore subscribes to learned addresses and healed links, before the writer starts.
@NullMarked
package dev.rensa.node.app;

import org.jspecify.annotations.NullMarked;
