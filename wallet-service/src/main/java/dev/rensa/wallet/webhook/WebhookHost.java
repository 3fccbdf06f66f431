package dev.rensa.wallet.webhook;

import dev.rensa.service.node.NodeSources;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The host of a webhook's URL. The name of a service in Docker Compose can have an underscore. {@link URI} sees no host
 * in such a URL, and Java's HTTP client refuses it.
 *
 * @param port as the URL has it, with its colon; empty for the default
 */
public record WebhookHost(String name, String port) {
    private static final Pattern WITH_UNDERSCORE = Pattern.compile("(?=.*_)([\\w.-]+)(:[0-9]{1,5})?");

    /** Empty if the URL has no valid host and port. */
    public static Optional<WebhookHost> of(URI url) {
        Optional<WebhookHost> host = url.getHost() != null
                ? Optional.of(new WebhookHost(url.getHost(), url.getPort() < 0 ? "" : ":" + url.getPort()))
                : Optional.of(WITH_UNDERSCORE.matcher(String.valueOf(url.getRawAuthority())))
                        .filter(Matcher::matches)
                        .map(it -> new WebhookHost(it.group(1), Objects.requireNonNullElse(it.group(2), "")));
        return host.filter(it -> it.port.isEmpty() || Integer.parseInt(it.port.substring(1)) <= Webhook.MAX_PORT);
    }

    /** Empty text if the URL has no valid host. */
    public static String nameIn(URI url) {
        return of(url).map(WebhookHost::name).orElse("");
    }

    /** The URL that the HTTP client gets. A name with an underscore is replaced by its present address. */
    static URI callable(URI url, NodeSources.Resolver resolver) throws UnknownHostException {
        if (url.getHost() != null) {
            return url;
        }
        WebhookHost host = of(url).orElseThrow(() -> new IllegalArgumentException("the URL has no host"));
        InetAddress address = resolver.resolve(host.name())[0];
        String text = address instanceof Inet6Address ? "[" + address.getHostAddress() + "]" : address.getHostAddress();
        String query = url.getRawQuery() == null ? "" : "?" + url.getRawQuery();
        return URI.create(url.getScheme() + "://" + text + host.port() + url.getRawPath() + query);
    }
}
