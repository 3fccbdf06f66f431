package dev.rensa.node.api.budget;

import dev.rensa.service.http.BodySizeGuard;
import dev.rensa.service.http.ProblemException;
import io.vertx.ext.web.RoutingContext;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.ext.Provider;
import jakarta.ws.rs.ext.ReaderInterceptor;
import jakarta.ws.rs.ext.ReaderInterceptorContext;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/**
 * Counts the bytes of a request body as they are read. A chunked body declares no length, so it is checked against its
 * size limit here. A body that may be large also counts against the {@link BodyBudget}.
 */
@Provider
public class BodyCounter implements ReaderInterceptor {

    private final BodySizeGuard sizes;
    private final RoutingContext routing;

    BodyCounter(BodySizeGuard sizes, RoutingContext routing) {
        this.sizes = sizes;
        this.routing = routing;
    }

    @Override
    public Object aroundReadFrom(ReaderInterceptorContext context) throws IOException {
        boolean declared = context.getHeaders().containsKey(HttpHeaders.CONTENT_LENGTH);
        ArrivingBody body = routing.get(ArrivingBody.KEY);
        if (body != null) {
            body.readingBegins();
        } else if (declared) {
            return context.proceed();
        }
        context.setInputStream(new Counted(context.getInputStream(), declared ? null : sizes.limit(routing), body));
        return context.proceed();
    }

    /** Fails with a problem when the limit is exceeded. */
    private final class Counted extends FilterInputStream {

        private final BodySizeGuard.@Nullable Limit limit;
        private final @Nullable ArrivingBody body;
        private long read;

        Counted(InputStream in, BodySizeGuard.@Nullable Limit limit, @Nullable ArrivingBody body) {
            super(in);
            this.limit = limit;
            this.body = body;
        }

        @Override
        public int read() throws IOException {
            int next = super.read();
            count(next < 0 ? 0 : 1);
            return next;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            int count = super.read(into, offset, length);
            count(Math.max(0, count));
            return count;
        }

        private void count(int more) {
            read += more;
            if (limit != null && read > limit.bytes()) {
                throw refused(limit.exceeded());
            }
            if (body != null && !body.arrived(more)) {
                throw refused(BodyBudget.noRoom());
            }
        }

        /** The client should not have to send the rest of a rejected body. */
        private ProblemException refused(ProblemException why) {
            routing.addEndHandler(ended -> routing.request().connection().close());
            return why;
        }
    }
}
