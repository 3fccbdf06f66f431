package dev.rensa.transport;

import dev.rensa.client.error.RefusalException;
import dev.rensa.client.json.JsonObject;
import java.nio.charset.StandardCharsets;

/** What a node, or a proxy before it, has answered. */
public final class NodeAnswer {
    private static final int MAX_QUOTED_BYTES = 400;

    private final int status;
    private final byte[] body;

    public NodeAnswer(int status, byte[] body) {
        this.status = status;
        this.body = body;
    }

    public int status() {
        return status;
    }

    public boolean isSuccess() {
        return status / 100 == 2;
    }

    /** It is not copied, because it can be large. */
    public byte[] body() {
        return body;
    }

    /** Throws {@link IllegalArgumentException} if the body is no JSON object. No body counts as an empty object. */
    public JsonObject json() {
        return body.length == 0 ? JsonObject.EMPTY : JsonObject.parse(new String(body, StandardCharsets.UTF_8));
    }

    /** The problem of an answer that is no success. Its code is empty if the body is no problem document. */
    public RefusalException refusal() {
        try {
            return new RefusalException(status, json());
        } catch (IllegalArgumentException e) {
            return new RefusalException(status, "", "the answer is not from a Rensa service", -1);
        }
    }

    /** The status and the beginning of the body. */
    @Override
    public String toString() {
        return "status " + status + ": "
                + new String(body, 0, Math.min(body.length, MAX_QUOTED_BYTES), StandardCharsets.UTF_8);
    }
}
