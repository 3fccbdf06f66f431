package dev.rensa.wallet.webhook;

import java.net.URI;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The hosts that webhooks may call. The operator lists them, because the wallet can reach networks that API
 * administrators must not. An entry is a host, {@code *.} followed by a domain, or {@code *}.
 */
public final class HostRule {

    private static final String ANY = "*";
    private static final String BELOW = "*.";

    private final Set<String> allowed;

    public HostRule(Set<String> allowed) {
        this.allowed =
                allowed.stream().map(host -> host.toLowerCase(Locale.ROOT)).collect(Collectors.toUnmodifiableSet());
    }

    /** Whether a URL's host may be called. */
    public boolean allows(URI url) {
        String host = WebhookHost.nameIn(url).toLowerCase(Locale.ROOT);
        return allowed.contains(ANY)
                || allowed.contains(host)
                || allowed.stream()
                        .anyMatch(each -> each.startsWith(BELOW) && host.endsWith(each.substring(BELOW.length() - 1)));
    }
}
