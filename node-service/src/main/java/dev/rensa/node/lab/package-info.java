/// The lab: an operator cuts, delays or loses messages on a node's own links to learn how the network reacts.
///
/// **The lab sits between the transport and the node's logic.** It wraps each link, so it works for sockets and
/// for the simulation. A node without a lab contains nothing of it. Faults in the network below (`tc`,
/// iptables) would need privileges that pods do not have.
///
/// **A cut closes the link and rejects the peer's key in both directions.** One side with a lab is enough.
///
/// **Lost messages.** TCP never loses a single message, and the protocol promises that responses arrive in
/// order. The lab therefore reports a lost message to the sender as a full link, which every caller must
/// handle. Only requests for transactions disappear silently, because their responses are matched by id. Pings
/// always pass.
@NullMarked
package dev.rensa.node.lab;

import org.jspecify.annotations.NullMarked;
