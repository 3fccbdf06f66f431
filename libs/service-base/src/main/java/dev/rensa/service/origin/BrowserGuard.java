package dev.rensa.service.origin;

import dev.rensa.service.http.HttpProblem;
import dev.rensa.service.http.ProblemException;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Prevents web pages from using a service through the browser of an authorised user.
 *
 * <p>Cross-site request forgery is detected by the Origin header. Without CORS headers a page of another origin cannot
 * read responses, so only its modifying requests are refused.
 *
 * <p>With DNS rebinding, a page points its own name at this machine. It then has the service's origin and could read
 * everything. This is detected by a Host header that is not a name of this machine.
 *
 * @param allowedHosts further names under which clients of this machine may call, in lower case
 * @param setting the setting that lists them
 * @param acceptsAddresses whether any IP address may be the host, and a read may have no host. Neither involves DNS
 */
public record BrowserGuard(Set<String> allowedHosts, String setting, boolean acceptsAddresses) {

    /**
     * The problem of a request that a foreign page may have made.
     *
     * @param reads whether the request changes nothing
     */
    public Optional<ProblemException> refusal(RequestOrigin origin, boolean reads) {
        if (!reads && origin.lostPortAtProxy()) {
            return refuse("a proxy dropped the port from the Host header, so the request appears to come from "
                    + "another origin: forward the whole header (nginx: proxy_set_header Host $http_host)");
        }
        if (!reads && origin.isOfForeignPage()) {
            return refuse("this call comes from a web page of another origin: permit it with "
                    + "quarkus.http.cors.enabled and .origins, or call the service without an Origin header. "
                    + "A proxy must forward the Host header");
        }
        if (origin.isUnderForeignName(allowedHosts) && !(acceptsAddresses && needsNoDns(origin, reads))) {
            return refuse("this call comes from this machine, but its Host header is not a name of this machine: "
                    + "use localhost, or add the name to " + setting);
        }
        return Optional.empty();
    }

    /**
     * The problem of a browser's call under an unknown name, from any address. It suits a service that programs call
     * under names that it cannot know.
     *
     * <p>Rebinding needs plain HTTP, because the service has no certificate for the page's name. A browser always sends
     * {@code Accept-Language}, but {@code Sec-Fetch-Mode} only with HTTPS or to localhost. A page can neither remove
     * the first header nor add the second.
     */
    public Optional<ProblemException> refusalOfBrowser(RequestOrigin origin, Predicate<String> hasHeader) {
        String host = origin.hostName();
        boolean mayBeRebound = hasHeader.test("Accept-Language") && !hasHeader.test("Sec-Fetch-Mode");
        return mayBeRebound && !host.equals("localhost") && !allowedHosts.contains(host) && !needsNoDns(origin, true)
                ? refuse(
                        "a browser calls under an unknown name: use HTTPS or an address, or add the name to " + setting)
                : Optional.empty();
    }

    private static boolean needsNoDns(RequestOrigin origin, boolean reads) {
        return origin.hostName().isEmpty() ? reads : origin.namesAddress();
    }

    private static Optional<ProblemException> refuse(String detail) {
        return Optional.of(new ProblemException(HttpProblem.FOREIGN_ORIGIN, detail));
    }
}
