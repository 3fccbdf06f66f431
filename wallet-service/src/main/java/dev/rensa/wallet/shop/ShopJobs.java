package dev.rensa.wallet.shop;

import dev.rensa.service.progress.Progress;
import dev.rensa.wallet.shop.lostkey.LostKeyRecoveries;
import dev.rensa.wallet.shop.sale.SaleProgress;
import dev.rensa.wallet.shop.sale.TillRefunds;
import dev.rensa.wallet.shop.sale.restore.ReturningSales;
import dev.rensa.wallet.shop.sale.totals.TillJournal;
import dev.rensa.wallet.shop.store.ShopBacklog;
import io.quarkus.runtime.Startup;
import io.quarkus.scheduler.Scheduled;
import jakarta.inject.Singleton;

/** Runs the periodic jobs of the shop. Each job reports to a task of {@link Progress}. */
@Startup
@Singleton
class ShopJobs {

    private final SaleProgress saleProgress;
    private final TillRefunds refunds;
    private final LostKeyRecoveries recoveries;
    private final ReturningSales returningSales;
    private final TillJournal journal;
    private final Progress progress;

    ShopJobs(
            SaleProgress saleProgress,
            TillRefunds refunds,
            LostKeyRecoveries recoveries,
            ReturningSales returningSales,
            TillJournal journal,
            Progress progress) {
        this.saleProgress = saleProgress;
        this.refunds = refunds;
        this.recoveries = recoveries;
        this.returningSales = returningSales;
        this.journal = journal;
        this.progress = progress;
    }

    @Scheduled(every = "1s", concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void continueSales() {
        progress.task(ShopBacklog.SALES).run(saleProgress::round);
    }

    @Scheduled(every = "1s", concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void continueRefunds() {
        progress.task(ShopBacklog.REFUNDS).run(refunds::round);
    }

    @Scheduled(every = "1s", concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void continueLostKeyRecoveries() {
        progress.task(ShopBacklog.RECOVERIES).run(recoveries::round);
    }

    @Scheduled(every = "2s", concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void countSales() {
        progress.task("till-totals").run(journal::round);
    }

    @Scheduled(every = "1s", concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void restoreSales() {
        progress.task(ShopBacklog.RESTORED_SALES).run(returningSales::round);
    }
}
