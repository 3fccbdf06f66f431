package dev.rensa.network.kubernetes;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.rensa.network.cluster.RensaScript;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Sends HTTP requests from inside a pod. Unlike a forwarded port, they pass Services and NetworkPolicies. */
record PodHttp(Namespace namespace, String pod) {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** The images have bash and no HTTP client. Bash has no time limit for connections, so a second process ends them. */
    private static final String SCRIPT = """
        (exec 3<>"/dev/tcp/${0/://}" && printf %s "$1" >&3 && exec cat <&3) &
        request=$!
        (read -t 5 <> <(:); kill $request) >/dev/null 2>&1 &
        wait $request
        status=$?
        kill $! 2>/dev/null
        wait 2>/dev/null
        exit $status
        """;

    /** The status is 0 if no response came. */
    record Response(int status, JsonNode body) {}

    Response get(String address, String path, String... headers) {
        return send("GET", address, path, "", headers);
    }

    Response post(String address, String path, Map<String, ?> body, String... headers) {
        return send("POST", address, path, JSON.valueToTree(body).toString(), headers);
    }

    Response put(String address, String path, String... headers) {
        return send("PUT", address, path, "", headers);
    }

    private Response send(String method, String address, String path, String body, String... headers) {
        List<String> lines = new ArrayList<>(List.of(
                method + " " + path + " HTTP/1.0",
                "Host: " + address,
                "Content-Type: application/json",
                "Content-Length: " + body.getBytes(StandardCharsets.UTF_8).length));
        lines.addAll(List.of(headers));
        RensaScript.Outcome outcome = namespace.tryKubectl(
                "exec", pod, "--", "bash", "-c", SCRIPT, address, String.join("\r\n", lines) + "\r\n\r\n" + body);
        String[] parts = outcome.output().split("\r\n\r\n", 2);
        if (!outcome.succeeded() || parts.length < 2) {
            return new Response(0, new TextNode(outcome.output()));
        }
        int status = Integer.parseInt(parts[0].split(" ", 3)[1]);
        try {
            return new Response(status, JSON.readTree(parts[1]));
        } catch (JsonProcessingException e) {
            return new Response(status, new TextNode(parts[1]));
        }
    }
}
