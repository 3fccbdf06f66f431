package dev.rensa.node.api;

import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.origin.RequestOrigin;
import io.vertx.core.http.HttpServerRequest;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Response;
import java.net.InetAddress;
import java.util.Optional;
import org.jboss.resteasy.reactive.server.ServerRequestFilter;
import org.jspecify.annotations.Nullable;

/**
 * Prevents web pages from using the node through the browser of an authorised user.
 *
 * <p>Cross-site request forgery is detected by the Origin header. Without CORS headers a page of another origin cannot
 * read responses, so only its modifying requests are rejected.
 *
 * <p>With DNS rebinding, a page points its own name at this machine. It then has the node's origin and could read
 * everything. This is detected by a Host header that is not a name of this machine. An IP address as host involves no
 * DNS lookup, so it is always accepted. The wallet calls nodes by address, also through a sidecar on loopback.
 */
@ApplicationScoped
class BrowserGuard {

    private final ApiSettings settings;

    BrowserGuard(ApiSettings settings) {
        this.settings = settings;
    }

    @ServerRequestFilter
    @Nullable
    Response check(ContainerRequestContext context, HttpServerRequest request) {
        boolean reads = context.getMethod().equals(HttpMethod.GET)
                || context.getMethod().equals(HttpMethod.HEAD);
        RequestOrigin origin = RequestOrigin.of(request);
        return (reads ? judgeReading(origin) : judge(origin))
                .map(BrowserGuard::refuse)
                .orElse(null);
    }

    /** Checks a read-only request and returns the reason if it is rejected. Browsers always send a host. */
    Optional<String> judgeReading(RequestOrigin origin) {
        return origin.hostName().isEmpty() ? Optional.empty() : judgeName(origin);
    }

    /** Checks the origin of a modifying request. */
    Optional<String> judge(RequestOrigin origin) {
        if (origin.lostPortAtProxy()) {
            return Optional.of("the proxy in front of this node dropped the port from the Host header, so the page "
                    + "appears to have another origin: configure the proxy to forward the whole header "
                    + "(nginx: proxy_set_header Host $http_host)");
        }
        if (origin.isOfForeignPage()) {
            return Optional.of("this call comes from a web page of another origin: call the node directly, without an "
                    + "Origin header");
        }
        return judgeName(origin);
    }

    private Optional<String> judgeName(RequestOrigin origin) {
        if (origin.isUnderForeignName(settings.allowedHosts()) && !isAddress(origin.hostName())) {
            return Optional.of("this call comes from this machine, but its Host header is not a name of this machine: "
                    + "use localhost, or add the name to rensa.api.allowed-hosts");
        }
        return Optional.empty();
    }

    /** Whether a host is an IP address (IPv6 in brackets) and not a name. */
    private static boolean isAddress(String host) {
        try {
            InetAddress.ofLiteral(
                    host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static Response refuse(String detail) {
        return HttpProblems.response(new Rejection(RejectionReason.FOREIGN_ORIGIN, detail));
    }
}
