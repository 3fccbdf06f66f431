package dev.rensa.node.discovery;

import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Runs asynchronous work on many items with limited concurrency. */
final class ParallelTasks {

    private ParallelTasks() {}

    /**
     * Starts the work. An item is taken only when a place is free, and a slow item occupies only its own place.
     *
     * @param width how many items may be worked on at a time
     * @return completes when every item is done, or with the first failure
     */
    static <T> CompletionStage<Void> run(Multi<T> items, int width, Function<T, CompletionStage<Void>> work) {
        // Mutiny cancels the other stages after a failure. It gets copies, so that their own callbacks still run.
        return items.onItem()
                .transformToUni(item -> Uni.createFrom()
                        .completionStage(work.apply(item).toCompletableFuture().copy()))
                .merge(width)
                .onItem()
                .ignoreAsUni()
                .subscribeAsCompletionStage();
    }
}
