/// Finding other nodes: DNS, port probing, multicast, configured lists and addresses from peers. Explains why a
/// candidate is not connected.
///
/// **A node chooses its own peers.** It keeps eight outbound connections and never gives them up for inbound
/// ones. Candidates from the operator's sources and from peers take turns, and within each group the node
/// alternates between networks. A flood of addresses therefore cannot fill all slots. Addresses that proved to
/// be nodes are saved and dialled first after a restart.
///
/// **A validator keeps looking for the other validators,** also when its slots are in use. Votes need direct links,
/// so these are admitted beyond all limits on peers. An address from a peer may lead through a relay that holds
/// the votes up. Such a link gives way to one at the operator's address of that validator.
///
/// **Addresses from peers are limited by the networks of the peers that sent them.** Keys cost nothing, so a
/// limit per key would not help. All host names from peers count as one network, because a hundred names may
/// lead to one host. Addresses from the operator are removed last.
///
/// **A peer's own address is shared only after this node connected to it there.** Otherwise anyone could direct
/// the whole network at a third party. A node behind a router stays reachable by the name that its operator
/// configures.
///
/// **A search starts to dial after 3 s with the candidates found so far.** An unreachable name server or a
/// silent port range must not delay it. Later results are dialled when they arrive.
///
/// **Why there are no bucket tables as in Bitcoin.** Limits per source and per network stop the same floods,
/// and the saved file stays readable.
///
/// **A full node prefers variety.** A new inbound connection replaces another only if it comes from a network
/// with fewer connections than the largest one. The youngest connection of that network is closed. The oldest
/// and the fastest quarter always stay. In a cluster, where all nodes are in one network, nothing is replaced.
///
/// **Why the JDK's DNS client.** The client of Vert.x does not repeat a truncated query over TCP, and the SRV
/// records of a few dozen pods do not fit into one datagram.
@NullMarked
package dev.rensa.node.discovery;

import org.jspecify.annotations.NullMarked;
