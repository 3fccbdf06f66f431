package dev.rensa.explorer.web;

import dev.rensa.service.origin.RequestOrigin;
import dev.rensa.service.page.PagePreferences;
import io.vertx.core.http.HttpServerRequest;

/**
 * Who reads a page.
 *
 * @param here path and query of the page
 * @param aheadMillis how far a lab has moved the ledger's clock
 */
record Reader(PagePreferences preferences, String here, RequestOrigin origin, long aheadMillis) {

    static Reader of(HttpServerRequest request) {
        return new Reader(PagePreferences.of(request), request.uri(), RequestOrigin.of(request), 0);
    }

    Reader ahead(long millis) {
        return new Reader(preferences, here, origin, millis);
    }

    Ages ages() {
        return new Ages(System.currentTimeMillis(), aheadMillis, preferences.locale());
    }

    /** This page's address without the language that it names. */
    String address() {
        return here.replaceAll("([?&])lang=[^&]*&?", "$1").replaceAll("[?&]$", "");
    }
}
