/// The node's REST resources and event stream.
///
/// **Events cost the writer thread little.** They are created on a separate thread, and only for types that a client
/// has requested recently.
///
/// **Limits apply to all requests together.** Request bodies take memory as they arrive, so a client that sends
/// nothing blocks no other client. Large responses use one of four slots. While other clients wait, a client must
/// transfer at least 256 KiB per second. HTTP/2 is disabled, because unread data of one stream would not show
/// on its connection.
///
/// **A web page has no permissions of its own.** Without an admin key, a node trusts its own machine, which
/// includes every browser on it. Calls that change something are therefore rejected if they have a foreign
/// `Origin`, and over loopback they must use a host name that means loopback everywhere.
///
/// **Proxies.** Without an admin key, a call over loopback is permitted unless it has a header that proxies
/// add. Such a call comes from another machine.
@NullMarked
package dev.rensa.node.api;

import org.jspecify.annotations.NullMarked;
