package dev.rensa.bench.finality;

import dev.rensa.bench.finality.FinalityDriver.FullRound;
import dev.rensa.bench.network.DefaultNetwork;
import dev.rensa.bench.report.Figure;
import dev.rensa.bench.report.Report;
import dev.rensa.bench.report.Rounds;
import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.protocol.transaction.AssetBody;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** (m) Final operations on assets per second, against single coin transfers on the same validators. */
public final class OperationsBench {

    /** A round has this many times as many operations as transfers. Both take equally long if the goal is met. */
    private static final int GOAL = 5;

    private static final int PAYOUTS_PER_REQUEST = 12;

    /** The two kinds take turns, so a change of the machine's speed affects both. */
    private record Pair<T>(T transfers, T payouts) {}

    private OperationsBench() {}

    /** Takes the transfers of a round. */
    public static void run(Report report, Path directory, int round) {
        List<FundedAccount> senders = RoundSigner.newSenders();
        try (DefaultNetwork network = new DefaultNetwork(directory, FinalChain.VALIDATORS, senders, Map.of())) {
            RoundSigner signer = new RoundSigner(senders, network.genesis().networkHash());
            List<List<byte[]>> issue = signer.issue();
            List<Pair<List<List<byte[]>>>> loads = Stream.generate(() -> new Pair<>(
                            signer.transfers(round, FinalityBench.TRANSFERS_PER_REQUEST),
                            signer.payouts(Math.ceilDiv(GOAL * round, AssetBody.MAX_OPERATIONS), PAYOUTS_PER_REQUEST)))
                    .limit(FinalityBench.WARM_UP_ROUNDS + FinalityBench.MEASURED_ROUNDS)
                    .toList();
            network.start();
            try (FinalChain chain = new RensaChain(network.network())) {
                FinalityDriver driver = new FinalityDriver(chain);
                driver.atFullLoad(issue);
                List<Pair<FullRound>> results = loads.stream()
                        .map(load -> new Pair<>(driver.atFullLoad(load.transfers()), driver.atFullLoad(load.payouts())))
                        .toList();
                driver.verify();
                report(report, results);
            }
        }
    }

    private static void report(Report report, List<Pair<FullRound>> results) {
        double transfers = add(report, "final coin transfers", results, Pair::transfers, 1);
        double operations = add(report, "final asset operations", results, Pair::payouts, AssetBody.MAX_OPERATIONS);
        String note = "goal %d; %d per transaction, to %,d customers; each final exactly once"
                .formatted(GOAL, AssetBody.MAX_OPERATIONS, RoundSigner.CUSTOMERS);
        report.add(Figure.of("m", "asset operations ÷ coin transfers", operations / transfers, "×", note));
    }

    private static double add(
            Report report,
            String what,
            List<Pair<FullRound>> results,
            Function<Pair<FullRound>, FullRound> kind,
            int perTransaction) {
        Rounds<FullRound> all = new Rounds<>(results.stream().map(kind).toList());
        Rounds<FullRound> warm = new Rounds<>(all.all().subList(FinalityBench.WARM_UP_ROUNDS, results.size()));
        double perSecond = warm.median(FullRound::perSecond) * perTransaction;
        String note = "rounds with warm-up %s; %,.0f per block; CPU time each, per node %.1f µs"
                .formatted(
                        all.text(round -> round.perSecond() * perTransaction),
                        warm.median(FullRound::perBlock) * perTransaction,
                        warm.median(FullRound::cpuMicros) / perTransaction);
        report.add(Figure.of("m", what + ", 4 validators", perSecond, "/s", note));
        return perSecond;
    }
}
