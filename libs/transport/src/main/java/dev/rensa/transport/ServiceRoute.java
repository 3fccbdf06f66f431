package dev.rensa.transport;

import dev.rensa.client.Rensa;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.http.NoTls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/** The way to one service. It is the way that curl would take in the same environment. */
public final class ServiceRoute {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final int PROBE_MILLIS = 2_000;
    static final int PROXY_WANTS_PASSWORD = 407;

    /** All direct ways without TLS share it. The lock of this class guards it. */
    private static @Nullable HttpClient plainClient;

    private final HostUrl url;
    private final RouteVariables variables;
    private final Optional<ChosenProxy> proxy;

    /** Throws {@link IllegalArgumentException} if the text is no URL of a service. */
    public ServiceRoute(String url, RouteVariables variables) {
        this(HostUrl.parse(url), variables, true);
    }

    private ServiceRoute(HostUrl url, RouteVariables variables, boolean mayUseProxy) {
        this.url = url;
        this.variables = variables;
        this.proxy = mayUseProxy ? ChosenProxy.of(url, variables) : Optional.empty();
    }

    /** The way to a node, which is direct within the cluster or the private network. */
    static ServiceRoute toNode(HostUrl url, RouteVariables variables) {
        boolean isDirect = ChosenProxy.variableFor(url, variables).isEmpty()
                || (url.isClusterName()
                        && variables.get("KUBERNETES_SERVICE_HOST").isPresent())
                || url.addresses().stream().filter(HostUrl::isPrivate).anyMatch(address -> accepts(address, url));
        return new ServiceRoute(url, variables, !isDirect);
    }

    /** A client that takes this way, with the URL and the headers that its requests need. */
    record Opened(HttpClient http, URI base, Map<String, String> headers) {}

    /** Call it before the first use of the JDK's HTTP client, which reads these properties once. */
    public static void prepareJdk() {
        System.setProperty("jdk.httpclient.allowRestrictedHeaders", "host");
        // By default the JDK drops the password of a proxy when it asks for a tunnel.
        System.setProperty("jdk.http.auth.tunneling.disabledSchemes", "");
    }

    /** The settings of a client of the wallet that takes this way. */
    public Rensa.Builder client() {
        Opened way = open();
        Rensa.Builder client = Rensa.builder(way.base().toString()).httpClient(way.http());
        way.headers().forEach(client::header);
        return client;
    }

    /** Sends one request whose body or answer may not fit into memory. The path begins without a slash. */
    public <T> CompletableFuture<HttpResponse<T>> post(
            String path,
            Map<String, String> headers,
            HttpRequest.BodyPublisher body,
            HttpResponse.BodyHandler<T> answer) {
        Opened way = open();
        URI target = URI.create(way.base().toString().replaceFirst("/*$", "/") + path);
        HttpRequest.Builder request = HttpRequest.newBuilder(target).POST(body);
        way.headers().forEach(request::setHeader);
        headers.forEach(request::setHeader);
        return way.http().sendAsync(request.build(), answer);
    }

    Opened open() {
        Optional<InetAddress> address = chosenAddress();
        Map<String, String> headers = new HashMap<>();
        address.ifPresent(_ -> headers.put("Host", url.authority()));
        proxy.flatMap(ChosenProxy::authorization).ifPresent(value -> headers.put("Proxy-Authorization", value));
        return new Opened(
                url.isTls() || proxy.isPresent() ? http(address.isPresent()) : plainClient(),
                address.map(url::at).orElse(url).toUri(),
                headers);
    }

    /** What to do about a failure that this way has caused, as sentences; empty if the service itself may be the cause. */
    public Optional<String> advice(Throwable failure) {
        List<Throwable> causes =
                Stream.iterate(failure, Objects::nonNull, Throwable::getCause).toList();
        if (causes.stream().anyMatch(CertPathBuilderException.class::isInstance)) {
            return Optional.of("The certificate of " + url.host() + " is from an unknown authority. Put the path of"
                    + " that authority's PEM file into SSL_CERT_FILE or CURL_CA_BUNDLE.");
        }
        Optional<Throwable> refused =
                causes.stream().filter(CertificateException.class::isInstance).findFirst();
        if (refused.isPresent()) {
            return Optional.of("The certificate of " + url.host() + " is refused: "
                    + refused.get().getMessage() + ". Check the address.");
        }
        if (failure instanceof RefusalException refusal) {
            return proxy.filter(_ -> refusal.status() == PROXY_WANTS_PASSWORD)
                    .map(used -> "The proxy wants a valid user and password. Put them into " + used.variable()
                            + ", as in http://user:password@proxy:3128.");
        }
        return proxy.map(used -> "No usable answer came through the proxy of " + used.variable() + ": "
                + Objects.requireNonNullElse(failure.getMessage(), failure.toString())
                + ". Check proxy and address, or add the host to no_proxy.");
    }

    /** The address to connect to, where the JDK would fail: it refuses some names, and tries only the first address of any. */
    private Optional<InetAddress> chosenAddress() {
        if (url.suitsJdk() && (proxy.isPresent() || url.literal().isPresent())) {
            return Optional.empty();
        }
        List<InetAddress> all = url.addresses();
        Optional<InetAddress> first = all.stream().findFirst();
        Optional<InetAddress> chosen = all.size() > 1 && proxy.isEmpty()
                ? all.stream()
                        .filter(address -> accepts(address, url))
                        .findFirst()
                        .or(() -> first)
                : first;
        if (url.suitsJdk()) {
            return chosen.equals(first) ? Optional.empty() : chosen;
        }
        return Optional.of(chosen.orElseThrow(() -> RouteException.unknownHost(url.host())));
    }

    private static boolean accepts(InetAddress address, HostUrl url) {
        try (Socket probe = new Socket()) {
            probe.connect(new InetSocketAddress(address, url.effectivePort()), PROBE_MILLIS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static synchronized HttpClient plainClient() {
        if (plainClient == null) {
            plainClient = builder().sslContext(NoTls.context()).build();
        }
        return plainClient;
    }

    private static HttpClient.Builder builder() {
        return HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT_TIMEOUT);
    }

    private HttpClient http(boolean byAddress) {
        HttpClient.Builder http = builder();
        proxy.ifPresent(used -> http.proxy(ProxySelector.of(used.address())));
        if (url.isTls()) {
            SSLContext tls = TlsTrust.context(variables, byAddress ? Optional.of(url.name()) : Optional.empty());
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
