package dev.rensa.bench.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.util.List;
import java.util.Map;

/**
 * POST requests with JSON to one URL.
 *
 * @param expectedStatus HTTP status of each response
 * @param expectedText part of each response, or empty; JSON-RPC reports errors with status 200
 */
public record PostRequests(URI url, List<Post> posts, int expectedStatus, String expectedText) {

    /** One request. */
    public record Post(Map<String, String> headers, String json) {

        /** The request as HTTP/1.1 sends it. */
        byte[] toBytes(URI url) {
            StringBuilder text = new StringBuilder();
            text.append("POST ").append(url.getRawPath()).append(" HTTP/1.1\r\n");
            text.append("Host: ").append(url.getRawAuthority()).append("\r\n");
            text.append("Content-Type: application/json\r\n");
            text.append("Content-Length: ").append(json.getBytes(UTF_8).length).append("\r\n");
            headers.forEach((name, value) ->
                    text.append(name).append(": ").append(value).append("\r\n"));
            return text.append("\r\n").append(json).toString().getBytes(UTF_8);
        }
    }
}
