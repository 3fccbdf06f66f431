package dev.rensa.wallet.transfer.writer;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.Attempt;
import dev.rensa.wallet.transfer.Payout;
import dev.rensa.wallet.transfer.PayoutAsset;
import dev.rensa.wallet.transfer.PayoutRequest;
import dev.rensa.wallet.transfer.PayoutStore;
import dev.rensa.wallet.transfer.RequestTakenException;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferRefusedException;
import dev.rensa.wallet.transfer.Transition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Accepts many transfers as one. Thread-safe. */
public final class Payouts {

    private final TransferWriter writer;
    private final PayoutStore store;
    private final FollowUpCommands followUps;

    public Payouts(TransferWriter writer, PayoutStore store, FollowUpCommands followUps) {
        this.writer = writer;
        this.store = store;
        this.followUps = followUps;
    }

    /**
     * Accepts a payout. It is durable when the result arrives, and nothing is signed before that. If it fails with
     * {@link TransferRefusedException}, nothing was stored.
     *
     * @param view the sender's account as a node sees it
     */
    public CompletionStage<Accepted> accept(PayoutRequest request, AccountView view) {
        Attempt attempt = Attempt.current();
        return ask(request, view, attempt)
                .exceptionallyCompose(failure -> failure instanceof RequestTakenException
                        // Another replica accepted it concurrently, and that result is now available.
                        ? ask(request, view, attempt)
                        : CompletableFuture.failedStage(failure));
    }

    private CompletionStage<Accepted> ask(PayoutRequest request, AccountView view, @Nullable Attempt attempt) {
        return writer.submit(request.network(), state -> accept(state, request, view, attempt));
    }

    /** Whether a payout with this key was accepted before. It is then replayed without further checks. */
    public boolean isRepeated(BlockHash network, WalletId wallet, String idempotencyKey) {
        return store.findByIdempotencyKey(network, wallet, idempotencyKey).isPresent();
    }

    /**
     * The result of an accepted request.
     *
     * @param replayed whether the same request was accepted before
     */
    public record Accepted(Payout payout, boolean replayed) {}

    /** Fails as {@link #accept} would now, and stores nothing. The result tells whether it was accepted before. */
    public CompletionStage<Boolean> check(PayoutRequest request, AccountView view) {
        return writer.submit(request.network(), state -> {
            if (earlier(request).isPresent()) {
                return true;
            }
            state.loader().claim(List.of(request.from().key()));
            state.admission().check(request, view);
            return false;
        });
    }

    private Optional<Payout> earlier(PayoutRequest request) {
        return earlier(request.network(), request.from().wallet(), request.idempotencyKey(), request::requestHash);
    }

    /**
     * The payout that an earlier request with this key has made.
     *
     * @param hash of the present request; asked only if the key is known
     * @throws TransferRefusedException if that was another request
     */
    public Optional<Payout> earlier(BlockHash network, WalletId wallet, String key, Supplier<String> hash) {
        Optional<Payout> earlier = store.findByIdempotencyKey(network, wallet, key);
        if (earlier.isPresent()) {
            if (!earlier.get().requestHash().equals(hash.get())) {
                throw new TransferRefusedException(
                        WalletProblem.IDEMPOTENCY_KEY_REUSED,
                        "this Idempotency-Key was used for another payout, "
                                + earlier.get().id() + ": use a new key for a new one");
            }
            if (earlier.get().formerChain()) {
                throw new TransferRefusedException(
                        WalletProblem.IDEMPOTENCY_KEY_REUSED,
                        "this Idempotency-Key was used for payout "
                                + earlier.get().id()
                                + ", which was open when the network was reset. Check its lines, and use a new key for "
                                + "the unpaid ones");
            }
        }
        return earlier;
    }

    private Accepted accept(WriterState state, PayoutRequest request, AccountView view, @Nullable Attempt attempt) {
        Optional<Payout> earlier = earlier(request);
        if (earlier.isPresent()) {
            return new Accepted(earlier.get(), true);
        }
        state.loader().claim(List.of(request.from().key()));
        List<Transfer> requested = state.admission().request(request, view);
        Payout payout = new Payout(
                state.journal().nextId(state.journal().now()),
                request.network(),
                request.from().wallet(),
                request.idempotencyKey(),
                request.requestHash(),
                state.journal().now(),
                request.lines(),
                Funds.cost(requested.stream().map(Transfer::order).toList()),
                false,
                PayoutAsset.of(request.orders()));
        List<Transition> steps = transitions(requested, payout, request.actor());
        steps.set(0, steps.getFirst().accepting(attempt));
        state.journal().commitPayout(store, payout, steps);
        followUps.later(request.network(), requested);
        return new Accepted(payout, false);
    }

    private static List<Transition> transitions(List<Transfer> requested, Payout payout, String actor) {
        List<Transition> transitions = new ArrayList<>(requested.size());
        int line = 0;
        for (Transfer transfer : requested) {
            int count = transfer.order().lines();
            String lines = count == 1 ? "line " + line : "lines " + line + " to " + (line + count - 1);
            transitions.add(
                    new Transition(transfer, actor, "accepted as " + lines + " of payout " + payout.id(), null));
            line += count;
        }
        return transitions;
    }
}
