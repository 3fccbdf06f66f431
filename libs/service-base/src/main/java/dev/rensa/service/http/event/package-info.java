/// Server-sent events.
///
/// **Clients of a stream share one buffer** and read it at their own speed. A slow client costs nothing until it is
/// behind the end of the buffer, and a client that reconnects is treated in the same way. Node and explorer use
/// [ReplayStream]. The wallet reads its events from its database, so that they survive a restart.
@NullMarked
package dev.rensa.service.http.event;

import org.jspecify.annotations.NullMarked;
