/**
 * The queue of open proposals of joint accounts (docs/internals/protocol-peers.md). It is no part of consensus, and lives
 * in memory: the members' wallet services store what they see, and share it again with a node that lacks it.
 */
@NullMarked
package dev.rensa.node.joint;

import org.jspecify.annotations.NullMarked;
