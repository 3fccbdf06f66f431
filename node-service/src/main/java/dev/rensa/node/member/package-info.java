/// The list of members: who may connect, and who is who.
///
/// **The chain says who was voted out.** Every node keeps all changes of the validators, also after pruning, a snapshot
/// or a restore. So no file must be edited after a vote, and an old list permits no former validator.
///
/// **A node is refused after both have proved their keys.** The refused node then knows that a member said it. The
/// goodbye has the released reason `node-key-not-allowed`, because older nodes reject reasons that they do not know.
///
/// **The file is read periodically.** Kubernetes replaces a link above it, and network file systems send no events.
@NullMarked
package dev.rensa.node.member;

import org.jspecify.annotations.NullMarked;
