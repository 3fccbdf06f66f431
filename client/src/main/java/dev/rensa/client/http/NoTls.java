package dev.rensa.client.http;

import javax.net.ssl.SSLContext;

/**
 * Stands in for TLS where the URL is plain HTTP. Otherwise the JDK's client loads every cipher and root certificate,
 * which takes a third of a second.
 */
final class NoTls extends SSLContext {

    NoTls() {
        super(null, null, "none");
    }
}
