package dev.rensa.explorer.web;

import dev.rensa.service.page.PagePreferences;
import io.vertx.core.http.HttpServerRequest;

/**
 * Who reads a page.
 *
 * @param here path and query of the page
 */
record Reader(PagePreferences preferences, String here) {

    static Reader of(HttpServerRequest request) {
        return new Reader(PagePreferences.of(request), request.uri());
    }

    Ages ages() {
        return new Ages(System.currentTimeMillis(), preferences.locale());
    }

    /** This page's address without the language that it names. */
    String address() {
        return here.replaceAll("([?&])lang=[^&]*&?", "$1").replaceAll("[?&]$", "");
    }
}
