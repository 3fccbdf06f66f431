package dev.rensa.service.http;

import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Tells a caller that its {@code Idempotency-Key} has no effect, so that it does not trust a repetition. */
public final class IgnoredKey {

    static final String NAME = "Idempotency-Key";

    /** Marks a route that does not declare the header, and calls {@link #reportUnless} itself. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.METHOD)
    public @interface ReportedByRoute {}

    private IgnoredKey() {}

    /** Accepts a key that equals what identifies the request anyway, such as the order number of a sale. */
    public static void reportUnless(String identity, HttpServerRequest request, String advice) {
        String key = request.getHeader(NAME);
        if (key != null && !key.equals(identity)) {
            report(request, advice);
        }
    }

    /**
     * Names the header in the response. Many clients send a key with every call, so only a strict POST is refused. The
     * other methods can be repeated without a key.
     */
    static void report(HttpServerRequest request, String advice) {
        if (request.method().equals(HttpMethod.POST) && PreferHeader.isStrict(request)) {
            throw ProblemException.malformed("the header `" + NAME + "` has no effect on this call: " + advice);
        }
        request.response().headers().add(IgnoredParameters.HEADER, NAME);
    }
}
