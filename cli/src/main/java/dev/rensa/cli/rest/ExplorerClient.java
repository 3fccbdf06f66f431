package dev.rensa.cli.rest;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.nio.charset.StandardCharsets;

/** The explorer, asked over HTTP. */
public final class ExplorerClient {

    private final JsonClient http;

    public ExplorerClient(URI base) {
        this.http = new JsonClient(base);
    }

    public JsonNode get(String path) {
        return http.get(path, JsonNode.class);
    }

    /** Posts an object, written as JSON. */
    public JsonNode post(String path, Object body) {
        return http.post(path, body, JsonNode.class);
    }

    /** The HTML of a page. */
    public String page(String path) {
        return new String(http.getBytes(path, "text/html"), StandardCharsets.UTF_8);
    }
}
