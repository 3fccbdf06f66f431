/// Joining a network with only a join text (docs/internals/protocol-peers.md §10): the command `join`, and the node
/// that answers.
///
/// The command connects like any peer, so permission, encryption and budgets need no rules of their own. It is no part
/// of a node's start, because a node needs its genesis to open its store.
@NullMarked
package dev.rensa.node.join;

import org.jspecify.annotations.NullMarked;
