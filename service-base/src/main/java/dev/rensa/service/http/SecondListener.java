package dev.rensa.service.http;

import dev.rensa.service.tls.TlsRenewals;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.tls.runtime.config.TlsConfigUtils;
import io.quarkus.vertx.http.runtime.VertxHttpRecorder;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import org.eclipse.microprofile.config.Config;
import org.jboss.logging.Logger;

/**
 * Serves the same routes at a further address, for tablets and phones. Quarkus has one host for HTTP and HTTPS. Moving
 * it would take loopback away from the command line and the lab, and a wildcard would open all interfaces.
 */
@Singleton
public final class SecondListener {

    private static final Logger LOG = Logger.getLogger(SecondListener.class);
    private static final String TLS_NAME = "serve";

    /** A machine can get its address after the service has started. */
    private static final Duration RETRY = Duration.ofSeconds(5);

    private final Vertx vertx;
    private final TlsRenewals tls;
    private final Config config;

    private volatile boolean stopped;

    SecondListener(Vertx vertx, TlsRenewals tls, Config config) {
        this.vertx = vertx;
        this.tls = tls;
        this.config = config;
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
            Thread.ofPlatform().name("second-listener").daemon().start(() -> keepTrying(options));
        });
    }

    void stop(@Observes ShutdownEvent event) {
        stopped = true;
    }

    private void keepTrying(HttpServerOptions options) {
        String place = options.getHost() + " port " + options.getPort();
        for (boolean isFirst = true; !stopped; isFirst = false) {
            try {
                listen(options);
                LOG.infof("Also listening on %s, %s TLS", place, options.isSsl() ? "with" : "without");
                return;
            } catch (UnknownHostException | CompletionException e) {
                if (isFirst) {
                    LOG.warnf(
                            "Other machines cannot reach this service at %s (rensa.serve.host): %s. It keeps trying.",
                            place, e.getMessage());
                }
                LockSupport.parkNanos(RETRY.toNanos());
            }
        }
    }

    /** The system resolves the name, because Vert.x knows no multicast DNS. Vert.x closes the server when it stops. */
    private void listen(HttpServerOptions options) throws UnknownHostException {
        String address = InetAddress.getByName(options.getHost()).getHostAddress();
        HttpServer server = vertx.createHttpServer(options).requestHandler(VertxHttpRecorder.getRootHandler());
        server.listen(options.getPort(), address)
                .onFailure(_ -> server.close())
                .toCompletionStage()
                .toCompletableFuture()
                .join();
    }
}
