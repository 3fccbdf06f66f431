package dev.rensa.wallet.transfer.writer;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.key.VaultLockedException;
import dev.rensa.wallet.transfer.Acceptance;
import dev.rensa.wallet.transfer.Attempt;
import dev.rensa.wallet.transfer.TransferRefusedException;
import dev.rensa.wallet.transfer.TransferRequest;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A command in the writer's queue. */
sealed interface WriterCommand {

    CompletableFuture<?> answer();

    /** Reports that the command failed or that its outcome is unknown. */
    default void fail(RuntimeException failure) {
        answer().completeExceptionally(failure);
    }

    /** A request; many of them share a commit. */
    record Accept(
            TransferRequest request,
            AccountView view,
            @Nullable Attempt attempt,
            CompletableFuture<Acceptance> answer) implements WriterCommand {}

    /** Ends the writer's wait, because another replica has stored requests. */
    record Wake(CompletableFuture<Void> answer) implements WriterCommand {}

    /** Advances a sender's waiting transfers, whose comparison with forgotten ones has ended. It loads no state. */
    record Resume(BlockHash network, PublicKey sender, CompletableFuture<Void> answer) implements WriterCommand {}

    /** Work that replaces the stored data. */
    record Exclusive<T>(ExclusiveWork<T> work, CompletableFuture<T> answer) implements WriterCommand {
        void run() {
            try {
                answer.complete(work.run());
            } catch (IOException | RuntimeException | Error e) {
                answer.completeExceptionally(e);
            }
        }
    }

    /** Work on the writer's state of a network. */
    record Task<T>(BlockHash network, Function<WriterState, T> work, CompletableFuture<T> answer)
            implements WriterCommand {
        void run(WriterState state) {
            try {
                answer.complete(work.apply(state));
            } catch (TransferRefusedException | VaultLockedException e) {
                // Both are thrown before anything is changed.
                answer.completeExceptionally(e);
            }
        }
    }
}
