package dev.rensa.explorer.api;

import jakarta.ws.rs.core.CacheControl;
import jakarta.ws.rs.core.EntityTag;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Request;
import jakarta.ws.rs.core.Response;
import java.util.function.Supplier;

/** Answers that a browser need not fetch twice. */
final class Cached {

    private Cached() {}

    /** An immutable response, addressed by its hash. The hash is also the ETag. */
    static Response immutable(Request request, String name, Supplier<Object> answer) {
        EntityTag tag = new EntityTag(name);
        Response.ResponseBuilder known = request.evaluatePreconditions(tag);
        Response.ResponseBuilder response = known != null ? known : Response.ok(answer.get());
        return response.tag(tag)
                .header(HttpHeaders.CACHE_CONTROL, "private, max-age=31536000, immutable")
                .build();
    }

    /** A response that is valid until the tip changes. Clients revalidate it. */
    static Response untilTipChanges(Request request, String tip, Supplier<Object> answer) {
        EntityTag tag = new EntityTag(tip, true);
        Response.ResponseBuilder known = request.evaluatePreconditions(tag);
        CacheControl ask = new CacheControl();
        ask.setNoCache(true);
        ask.setPrivate(true);
        return (known != null ? known : Response.ok(answer.get()))
                .tag(tag)
                .cacheControl(ask)
                .build();
    }
}
