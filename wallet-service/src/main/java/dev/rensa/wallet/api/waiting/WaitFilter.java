package dev.rensa.wallet.api.waiting;

import dev.rensa.service.database.DatabaseException;
import dev.rensa.service.http.PreferHeader;
import dev.rensa.wallet.api.payment.PaymentViews;
import dev.rensa.wallet.api.payment.PayoutPresenter;
import dev.rensa.wallet.api.payment.TransferPresenter;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferStore;
import io.quarkus.virtual.threads.VirtualThreads;
import io.smallrye.mutiny.Uni;
import io.vertx.core.http.HttpServerRequest;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.container.ContainerResponseContext;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jboss.logging.Logger;
import org.jboss.resteasy.reactive.server.ServerResponseFilter;
import org.jspecify.annotations.Nullable;

/** Holds back any response that shows one transfer or payout, and then sends its newest state. The framework asks for filters before the database can be opened, so this bean is created at its first use. */
@ApplicationScoped
class WaitFilter {

    /** Proxies commonly end a request after a minute. */
    static final int MAX_SECONDS = 50;

    private static final Pattern SECONDS = Pattern.compile("0*[1-9][0-9]{0,8}");
    private static final Logger LOG = Logger.getLogger(WaitFilter.class);

    private final EndWatch watch;
    private final WaitDeadlines deadlines;
    private final TransferStore transfers;
    private final TransferPresenter presenter;
    private final PayoutPresenter payouts;
    private final ExecutorService threads;

    /** What a response shows, and how to read it again. */
    private record Subject(TransferId id, boolean isPayout, Function<Optional<Transfer>, Optional<?>> newest) {}

    WaitFilter(
            EndWatch watch,
            WaitDeadlines deadlines,
            TransferStore transfers,
            TransferPresenter presenter,
            PayoutPresenter payouts,
            @VirtualThreads ExecutorService threads) {
        this.watch = watch;
        this.deadlines = deadlines;
        this.transfers = transfers;
        this.presenter = presenter;
        this.payouts = payouts;
        this.threads = threads;
    }

    @ServerResponseFilter
    public Uni<Void> hold(ContainerResponseContext response, HttpServerRequest request) {
        if (!request.headers().contains(PreferHeader.NAME)) {
            return Uni.createFrom().voidItem();
        }
        return seconds(request)
                .flatMap(seconds -> subject(response.getEntity()).flatMap(it -> hold(it, seconds, request, response)))
                .orElseGet(() -> Uni.createFrom().voidItem());
    }

    /** How long a request asks to wait. */
    static Optional<Integer> seconds(HttpServerRequest request) {
        return PreferHeader.value(request, "wait")
                .filter(text -> SECONDS.matcher(text).matches())
                .map(text -> Math.min(Integer.parseInt(text), MAX_SECONDS));
    }

    private Optional<Uni<Void>> hold(
            Subject subject, int seconds, HttpServerRequest request, ContainerResponseContext response) {
        return watch.watch(subject.id(), subject.isPayout(), deadlines.left(seconds))
                .map(over -> Uni.createFrom()
                        .completionStage(over.thenApplyAsync(ended -> newest(subject, ended), threads))
                        .invoke(newest -> newest.ifPresent(view -> {
                            response.setEntity(view);
                            PreferHeader.confirm(request, "wait=" + seconds);
                        }))
                        .replaceWithVoid());
    }

    /** The payment was accepted, so a failure here must not turn the response into an error. */
    private static Optional<?> newest(Subject subject, Optional<Transfer> ended) {
        try {
            return subject.newest().apply(ended);
        } catch (DatabaseException e) {
            LOG.debug("an awaited transfer could not be read again", e);
            return Optional.empty();
        }
    }

    private Optional<Subject> subject(@Nullable Object entity) {
        return Optional.ofNullable(
                switch (entity) {
                    case PaymentViews.TransferView view -> {
                        TransferId id = new TransferId(view.id());
                        yield new Subject(
                                id,
                                false,
                                ended -> ended.or(() -> transfers.find(id))
                                        .map(found -> presenter.transfer(
                                                found,
                                                ended.flatMap(watch::historyOf)
                                                        .orElseGet(() -> transfers.history(id)))));
                    }
                    case PaymentViews.PayoutView view ->
                        new Subject(new TransferId(view.id()), true, _ -> payouts.again(view));
                    case PaymentViews.PayoutPage page ->
                        new Subject(new TransferId(page.payout().id()), true, _ -> payouts.again(page));
                    case null, default -> null;
                });
    }
}
