package dev.rensa.wallet.app;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.service.progress.Progress;
import dev.rensa.service.tls.TlsRenewals;
import dev.rensa.wallet.api.event.EventPresenter;
import dev.rensa.wallet.api.event.TransferStreams;
import dev.rensa.wallet.api.event.WebhookPayloads;
import dev.rensa.wallet.key.SealedTexts;
import dev.rensa.wallet.transfer.TransferFeed;
import dev.rensa.wallet.transfer.writer.TransferWriter;
import dev.rensa.wallet.webhook.Dispatcher;
import dev.rensa.wallet.webhook.HostRule;
import dev.rensa.wallet.webhook.Retries;
import dev.rensa.wallet.webhook.Sender;
import dev.rensa.wallet.webhook.WebhookStore;
import io.quarkus.runtime.ShutdownDelayInitiatedEvent;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.Set;

/** Creates the components for event streams and webhooks. */
@Singleton
class EventWiring {

    /** Longest silence of a stream: proxies close a connection that is silent for half a minute. */
    private static final long HEARTBEAT_MILLIS = 15_000;

    private final WalletConfig.Webhooks config;

    EventWiring(WalletConfig config) {
        this.config = config.webhooks();
    }

    @Produces
    @Singleton
    TransferStreams transferStreams(TransferFeed feed, TransferWriter writer) {
        TransferStreams streams = new TransferStreams(feed, HEARTBEAT_MILLIS);
        writer.listeners().add(_ -> streams.wake());
        return streams;
    }

    void close(@Disposes TransferStreams streams) {
        streams.close();
    }

    /**
     * Shutdown next waits for running requests, and a stream would not end in time. Listeners resume on another
     * replica.
     */
    void endStreams(@Observes ShutdownDelayInitiatedEvent event, TransferStreams streams) {
        streams.close();
    }

    @Produces
    @Singleton
    HostRule hostRule() {
        return new HostRule(config.allowedHosts().orElse(Set.of()));
    }

    @Produces
    @Singleton
    WebhookPayloads webhookPayloads(EventPresenter presenter, ObjectMapper json) {
        return new WebhookPayloads(presenter, json);
    }

    @Produces
    @Singleton
    Sender sender(TlsRenewals tls, HostRule hosts, Clock clock) {
        return new Sender(tls.httpClient("webhooks"), hosts, config.timeout(), clock);
    }

    void close(@Disposes Sender sender) {
        sender.close();
    }

    @Produces
    @Singleton
    Dispatcher dispatcher(
            WebhookStore store,
            TransferFeed feed,
            SealedTexts secrets,
            Sender sender,
            WebhookPayloads bodies,
            Clock clock,
            Progress progress) {
        return new Dispatcher(
                store, feed, secrets, sender, new Retries(config.retries()), bodies::of, bodies::gap, clock, progress);
    }
}
