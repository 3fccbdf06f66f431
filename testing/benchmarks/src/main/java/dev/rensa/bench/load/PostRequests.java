package dev.rensa.bench.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.util.List;

/**
 * POST requests with JSON to one URL.
 *
 * @param expectedStatus HTTP status of each response
 * @param expectedText part of each response, or empty; JSON-RPC reports errors with status 200
 */
public record PostRequests(URI url, List<String> bodies, int expectedStatus, String expectedText) {

    /** The request with this body, as HTTP/1.1 sends it. */
    byte[] toBytes(String json) {
        String head = "POST %s HTTP/1.1\r\nHost: %s\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n"
                .formatted(url.getRawPath(), url.getRawAuthority(), json.getBytes(UTF_8).length);
        return (head + json).getBytes(UTF_8);
    }
}
