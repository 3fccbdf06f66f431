/// Renewal and expiry of the certificates and authorities in `quarkus.tls.*`.
///
/// Quarkus has a `reload-period`, which is not enough. It reaches neither the JDK's HTTP client nor the OIDC client, it
/// installs a certificate whose key has not been written yet, and it drops an authority that some servers still use.
///
/// The files are read at intervals and compared by content. That also works where Kubernetes swaps a link to their
/// folder.
@NullMarked
package dev.rensa.service.tls;

import org.jspecify.annotations.NullMarked;
