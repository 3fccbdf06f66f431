package dev.rensa.cli.route;

import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.client.Rensa;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.error.RensaException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.Socket;
import java.net.http.HttpClient;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

/** The way to one service. It is the way that curl would take in the same environment. */
public final class ServiceRoute {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final int PROBE_MILLIS = 2_000;
    private static final int PROXY_WANTS_PASSWORD = 407;

    private final HostUrl url;
    private final Terminal terminal;
    private final Optional<ChosenProxy> proxy;

    /** Throws {@link IllegalArgumentException} if the text is no URL of a service. */
    public ServiceRoute(String url, Terminal terminal) {
        this.url = HostUrl.parse(url);
        this.terminal = terminal;
        this.proxy = ChosenProxy.of(this.url, terminal);
    }

    /** Call it before the first use of the JDK's HTTP client, which reads these properties once. */
    public static void prepareJdk() {
        System.setProperty("jdk.httpclient.allowRestrictedHeaders", "host");
        // By default the JDK drops the password of a proxy when it asks for a tunnel.
        System.setProperty("jdk.http.auth.tunneling.disabledSchemes", "");
    }

    /** The settings of a client that takes this way. The library's connection works with any of the services. */
    public Rensa.Builder client() {
        Optional<InetAddress> address = chosenAddress();
        Rensa.Builder client =
                Rensa.builder(address.map(url::at).orElse(url).toUri().toString());
        if (address.isPresent()) {
            client.header("Host", url.authority());
        }
        proxy.flatMap(ChosenProxy::authorization).ifPresent(value -> client.header("Proxy-Authorization", value));
        // The library's own client starts faster, because it loads no TLS.
        return url.isTls() || proxy.isPresent() ? client.httpClient(http(address.isPresent())) : client;
    }

    /** What to do about a failure that this way has caused, as sentences; empty if the service itself may be the cause. */
    public Optional<String> advice(RensaException failure) {
        if (Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(CertificateException.class::isInstance)) {
            String reason = String.valueOf(
                    Objects.requireNonNullElse(failure.getCause(), failure).getMessage());
            return Optional.of(
                    reason.contains("PKIX path building")
                            ? "The certificate of " + url.host() + " is from an unknown authority. Put the path of that"
                                    + " authority's PEM file into SSL_CERT_FILE."
                            : "The certificate of " + url.host() + " is refused: " + reason + ". Check the address.");
        }
        if (failure instanceof RefusalException refusal) {
            return proxy.filter(_ -> refusal.status() == PROXY_WANTS_PASSWORD)
                    .map(used -> "The proxy wants a valid user and password. Put them into " + used.variable()
                            + ", as in http://user:password@proxy:3128.");
        }
        return proxy.map(used -> "No usable answer came through the proxy of " + used.variable() + ": "
                + failure.getMessage() + ". Check proxy and address, or add the host to no_proxy.");
    }

    /** The address to connect to, where the JDK would fail: it refuses some names, and tries only the first address of any. */
    private Optional<InetAddress> chosenAddress() {
        if (url.suitsJdk() && (proxy.isPresent() || url.literal().isPresent())) {
            return Optional.empty();
        }
        List<InetAddress> all = url.addresses();
        Optional<InetAddress> first = all.stream().findFirst();
        Optional<InetAddress> chosen = all.size() > 1 && proxy.isEmpty()
                ? all.stream().filter(this::accepts).findFirst().or(() -> first)
                : first;
        if (url.suitsJdk()) {
            return chosen.equals(first) ? Optional.empty() : chosen;
        }
        return Optional.of(chosen.orElseThrow(() -> new CommandFailure(
                ExitStatus.UNAVAILABLE,
                "no-answer",
                "This machine knows no host " + url.host() + ". Check the address.")));
    }

    private boolean accepts(InetAddress address) {
        try (Socket probe = new Socket()) {
            probe.connect(new InetSocketAddress(address, url.effectivePort()), PROBE_MILLIS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private HttpClient http(boolean byAddress) {
        HttpClient.Builder http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT_TIMEOUT);
        proxy.ifPresent(used -> http.proxy(ProxySelector.of(used.address())));
        if (url.isTls()) {
            SSLContext tls = TlsTrust.context(terminal, byAddress ? Optional.of(url.name()) : Optional.empty());
            SSLParameters parameters = tls.getDefaultSSLParameters();
            // Servers in Java, such as the wallet, end a handshake that names a host with an underscore.
            if (byAddress && !url.name().contains("_")) {
                parameters.setServerNames(List.of(new SNIHostName(url.name())));
            }
            http.sslContext(tls).sslParameters(parameters);
        }
        return http.build();
    }
}
