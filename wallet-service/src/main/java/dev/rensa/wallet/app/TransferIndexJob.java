package dev.rensa.wallet.app;

import dev.rensa.service.progress.Progress;
import dev.rensa.wallet.listing.TransferIndex;
import io.quarkus.scheduler.Scheduled;
import jakarta.inject.Singleton;

/** Adds the transfers of earlier releases to the index of transactions, also during a rolling upgrade. */
@Singleton
class TransferIndexJob {
    /** Leaves most of each second to the payments. */
    private static final int BATCHES_PER_ROUND = 4;

    private final TransferIndex index;
    private final Progress progress;

    TransferIndexJob(TransferIndex index, Progress progress) {
        this.index = index;
        this.progress = progress;
    }

    @Scheduled(every = "1s", concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void indexTransfers() {
        progress.task("transfer-index").run(() -> {
            boolean isMoreLeft = true;
            for (int batch = 0; isMoreLeft && batch < BATCHES_PER_ROUND; batch++) {
                isMoreLeft = index.addEarlier();
            }
        });
    }
}
