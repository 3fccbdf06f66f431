package dev.rensa.bench.age;

import dev.rensa.bench.report.Figure;
import dev.rensa.bench.report.Report;
import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalNode;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;

/** The time to finality on two networks, of which one deletes old blocks. They take turns, so both meet the same load. */
final class PruningFinality {

    /** A checkpoint follows during the measurement, and with it the deletion of a thousand blocks. */
    static final int CHAIN_BLOCKS = 4_700;

    private static final int WARM_UP = 100;
    private static final int PAYMENTS = 300;

    private PruningFinality() {}

    /** Takes a folder with the store {@code chain}, whose blocks are older than a day. */
    static void measure(Report report, Path kept, Path directory) {
        try (LocalNetwork all = AgedNetwork.validators(directory.resolve("keeping"), Map.of());
                LocalNetwork window =
                        AgedNetwork.validators(directory.resolve("pruning"), Map.of("rensa.history.window", "1d"))) {
            Payer keeping = new Payer(all, kept);
            Payer pruning = new Payer(window, kept);
            long base = 0;
            for (int payment = -WARM_UP; payment < PAYMENTS; payment++) {
                base = payment == 0 ? pruning.baseHeight() : base;
                keeping.pay(payment);
                pruning.pay(payment);
            }
            report.add(keeping.figure("without a window", 0));
            report.add(pruning.figure("with a window", pruning.baseHeight() - base));
        }
    }

    private static final class Payer {
        private final LocalNetwork network;
        private final LocalNode node;
        private final FundedAccount account = new FundedAccount(AgedLedger.ACCOUNTS);
        private final double[] millis = new double[PAYMENTS];

        Payer(LocalNetwork network, Path kept) {
            this.network = network;
            this.node = network.nodes().getFirst();
            network.nodes().forEach(it -> AgedNetwork.giveChain(kept, network, it));
            AgedNetwork.start(network.nodes());
        }

        /** Payments with a negative number warm up. */
        void pay(int number) {
            double seconds = AgedNetwork.seconds(() -> AgedNetwork.payUntilFinal(network, account));
            if (number >= 0) {
                millis[number] = 1_000 * seconds;
            }
        }

        long baseHeight() {
            return node.client().status().snapshot().baseHeight();
        }

        Figure figure(String how, long deleted) {
            Arrays.sort(millis);
            return Figure.of(
                    "r",
                    "median time to finality " + how,
                    millis[PAYMENTS / 2],
                    "ms",
                    "p99 %.0f ms; %,d blocks deleted meanwhile".formatted(millis[PAYMENTS * 99 / 100], deleted));
        }
    }
}
