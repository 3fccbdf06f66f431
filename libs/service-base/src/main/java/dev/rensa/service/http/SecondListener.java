package dev.rensa.service.http;

import dev.rensa.host.HostAddresses;
import dev.rensa.service.listen.BoundHost;
import dev.rensa.service.listen.ListeningPort;
import dev.rensa.service.listen.ListeningReport;
import dev.rensa.service.loop.WorkLoop;
import dev.rensa.service.tls.TlsRenewals;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.tls.runtime.config.TlsConfigUtils;
import io.quarkus.vertx.http.runtime.VertxHttpRecorder;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.Nullable;

/**
 * Serves the same routes at a further address, for tablets and phones. Quarkus has one host for HTTP and HTTPS. Moving
 * it would take loopback away from the command line and the lab, and a wildcard would open all interfaces.
 */
@Singleton
public final class SecondListener {

    private static final String TLS_NAME = "serve";

    private final Vertx vertx;
    private final TlsRenewals tls;
    private final Config config;

    private final ListeningReport report;
    private volatile @Nullable WorkLoop loop;

    SecondListener(Vertx vertx, TlsRenewals tls, Config config, ListeningReport report) {
        this.vertx = vertx;
        this.tls = tls;
        this.config = config;
        this.report = report;
    }

    /** Begins to listen if the settings ask for it, with the limits of the first listener. */
    public void openBeside(HttpServerOptions first) {
        config.getOptionalValue("rensa.serve.host", String.class).ifPresent(host -> {
            int port =
                    config.getOptionalValue("rensa.serve.port", Integer.class).orElse(first.getPort());
            HttpServerOptions options =
                    new HttpServerOptions(first).setHost(host).setPort(port);
            tls.configuration(TLS_NAME).ifPresent(keys -> TlsConfigUtils.configure(options.setSsl(true), keys));
            // A TLS configuration offers HTTP/2 by default, and the limits for bodies need HTTP/1.1.
            options.setUseAlpn(false);
            BoundHost bound = new BoundHost(host);
            keepOpen(new ListeningPort(
                    "rensa.serve.host=" + host,
                    port,
                    () -> port == first.getPort() ? beside(first.getHost(), bound) : bound.addresses(),
                    HostAddresses::has,
                    address -> listen(options, address)));
        });
    }

    void stop(@Observes ShutdownEvent event) {
        Optional.ofNullable(loop).ifPresent(WorkLoop::close);
    }

    /** The first listener has the port at its own address, so a wildcard stands for each of the others. */
    private static List<InetAddress> beside(String firstHost, BoundHost bound) {
        List<InetAddress> taken = HostAddresses.resolve(firstHost);
        return bound.addresses().stream()
                .flatMap(HostAddresses::withoutWildcard)
                .filter(address -> !taken.contains(address))
                .toList();
    }

    private void keepOpen(ListeningPort port) {
        WorkLoop refreshing = new WorkLoop("second-listener", ListeningPort.PERIOD, Duration.ZERO, () -> {
            port.refresh();
            report.show(port);
            Thread.sleep(ListeningPort.PERIOD);
        });
        loop = refreshing;
        refreshing.start();
    }

    /** Vert.x closes the server when it stops, so that running requests can end first. */
    private Future<ListeningPort.OpenServer> listen(HttpServerOptions options, InetSocketAddress address) {
        HttpServer server = vertx.createHttpServer(options).requestHandler(VertxHttpRecorder.getRootHandler());
        return server.listen(address.getPort(), address.getAddress().getHostAddress())
                .onFailure(_ -> server.close())
                .map(_ -> new ListeningPort.OpenServer(server.actualPort(), server::close));
    }
}
