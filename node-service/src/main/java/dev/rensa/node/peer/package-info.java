/// The binary peer protocol: messages, frames, handshake and connections.
///
/// **A peer is identified by its key, not by its address.** Pods change their addresses. In the handshake each
/// side proves that it has its node key by signing a fresh challenge. The key also reveals connections to
/// oneself and second connections to the same node.
///
/// **The node keys authenticate TLS.** The JDK's TLS knows no BIP-340 keys. A listener therefore shows a
/// throwaway certificate, and both node keys then sign the session. An authority is an additional check.
///
/// **TLS starts on open connections.** A TLS server of Vert.x reports a connection only after the TLS
/// handshake, so half-open connections could not be counted. The handshake's proofs cover the keying material
/// that the TLS session exports (RFC 9266). A relay, even with a trusted certificate, cannot forward the
/// proofs of two nodes between two sessions. The certificate's hash would not be enough, because it is the same
/// in every session. Host names in certificates are not checked, because the key identifies a node. New links use
/// a renewed certificate without a restart.
///
/// **A connection stays on one event loop.** The event for the end of a TLS handshake comes from Netty and has
/// no Vert.x context. Asking Vert.x for a context at that point returns another event loop, and two threads
/// would change the state of one connection. TLS is therefore started on the connection's own context.
///
/// **Messages that are ready together leave together.** They share one task of the event loop, one TLS record and one
/// system call, and they wake the receiver's writer once. A sender marks them with `WakeUps.together`. No message waits
/// for a timer, or for the rest of the writer's task, which may be a sync.
///
/// **Limits apply to all peers together.** A generous limit per peer, times 64 peers, exceeds any small heap.
/// Long frames reserve their whole length in one common budget before they are read, so a frame that has begun
/// can always be completed. Responses wait for space in a second budget, and token buckets limit what a peer
/// sends and asks. One peer, or one address, cannot use the whole budget, and unsolicited data can use at most
/// half of it.
///
/// **Reaching a limit is not an offence.** The node stops reading from the connection until there is space
/// again. It closes a connection only if the peer transfers less than 256 KiB per second while others wait. A
/// smaller minimum would let a few bytes per minute hold all response memory.
///
/// **The receiver shows that a link is alive.** A ping would wait behind the sender's own long message, so a slow
/// line would look dead. Idle links keep their pause of 15 s, because frequent pings would double a node's idle
/// traffic.
///
/// **Requests wait in a queue of their own.** If nodes only stopped reading, two nodes that wait for each
/// other to take responses would block for ever. Announcements do not wait for the peer's requests, because a
/// peer that asks much and reads nothing could otherwise delay new blocks.
///
/// **Unsolicited responses are rejected after the frame header.** Responses are by far the longest messages,
/// and only a request makes them legitimate.
///
/// **Long frames are written in pieces of 64 KiB.** The pieces show whether a slow peer is still reading.
/// Vert.x keeps the order of writes, so a lock around the pieces of one frame keeps frames intact.
///
/// **A closed connection is cut after half a second.** An orderly close is sent after all queued data. A peer
/// that reads nothing would keep its place and that memory.
///
/// **New token buckets are empty.** With an initial credit, a peer could reconnect repeatedly and use the
/// credit each time.
///
/// **Silent peers are disconnected, not blamed.** A late response may be caused by the peer, by its limits or
/// by this node's own pause in reading. Blame leads to a ban, which an honest node would not deserve.
///
/// **Addresses are slowed down, keys are banned.** Many users may share one address; a key is one node. Bans
/// last ten minutes and end with a restart.
@NullMarked
package dev.rensa.node.peer;

import org.jspecify.annotations.NullMarked;
