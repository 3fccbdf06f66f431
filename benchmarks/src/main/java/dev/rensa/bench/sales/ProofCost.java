package dev.rensa.bench.sales;

import dev.rensa.bench.report.Figure;
import dev.rensa.network.cluster.LocalWallet;
import java.util.Locale;

/** What a wallet has spent so far. The time of the proof is elapsed time, which is at least its CPU time. */
record ProofCost(double proofSeconds, double requests, double cpuSeconds, int sales) {

    static ProofCost of(LocalWallet wallet, Tills tills) {
        return new ProofCost(
                wallet.metric("rensa_wallet_proof_time_seconds_total"),
                wallet.metric("rensa_wallet_proof_calls_requests_total"),
                wallet.cpuTime().toNanos() / 1e9,
                tills.sold());
    }

    Figure since(ProofCost before, String load) {
        double seconds = proofSeconds - before.proofSeconds;
        int sold = sales - before.sales;
        return Figure.of(
                "t",
                "proof's share of the wallet's CPU time, " + load,
                100 * seconds / (cpuSeconds - before.cpuSeconds),
                "%",
                String.format(
                        Locale.ROOT,
                        "%.1f µs per sale for hashes and signatures; not included: %.1f requests per 1,000 sales",
                        1e6 * seconds / sold,
                        1e3 * (requests - before.requests) / sold));
    }
}
