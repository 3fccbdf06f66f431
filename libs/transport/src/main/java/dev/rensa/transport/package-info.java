/// How the commands of the command line and of the node's program reach a service. Running services have their own
/// clients in `service-base`.
///
/// **Proxies, certificate authorities and host names follow the variables that curl reads.**
///
/// **A node in the private network needs no proxy.** Pods and servers often inherit the variables of a proxy for the
/// internet. That proxy cannot reach the nodes, and a scheduled backup would fail.
///
/// **No static initializer creates an HTTP client,** because a native program runs those while it is built.
@NullMarked
package dev.rensa.transport;

import org.jspecify.annotations.NullMarked;
