package dev.rensa.bench.wallet;

import dev.rensa.bench.network.DefaultNetwork;
import dev.rensa.bench.report.Figure;
import dev.rensa.bench.report.Report;
import dev.rensa.bench.report.Rounds;
import dev.rensa.client.PayoutOrder;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.request.NewAsset;
import dev.rensa.client.request.PayoutEntry;
import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.network.cluster.LocalNode;
import dev.rensa.network.cluster.LocalWallet;
import dev.rensa.network.cluster.NodeProbe;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.asset.OperationView;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.AssetTransaction;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/** Part n: the time from the request of a payout of an asset until all its lines are final. */
public final class PayoutBench {

    private static final int VALIDATORS = 4;
    private static final int LATER_PAYOUTS = 5;
    private static final String SYMBOL = "POINT";
    private static final Duration BOUND = Duration.ofMinutes(2);

    private final Report report;
    private final int lines;

    private record Payout(double acceptedMillis, double finalMillis, double walletCpuMillis, double nodesCpuMillis) {}

    public PayoutBench(Report report, int lines) {
        this.report = report;
        this.lines = lines;
    }

    /** Fails unless the blocks pay each recipient exactly once. */
    public void run(Path directory) {
        try (DefaultNetwork network = new DefaultNetwork(directory, VALIDATORS, List.of(), Map.of())) {
            LocalWallet wallet = network.startWithWallet(Map.of());
            RensaWallet payer = network.fundedWallet("payer");
            payer.define(NewAsset.of(SYMBOL, "Points")).sendAndWait();
            payer.issue(Quantity.of(Integer.MAX_VALUE, SYMBOL), payer.address()).sendAndWait();
            List<PublicKey> recipients = IntStream.range(0, lines * (LATER_PAYOUTS + 1))
                    .parallel()
                    .mapToObj(number -> new FundedAccount(number).publicKey())
                    .toList();
            List<Payout> all = new ArrayList<>();
            for (int first = 0; first < recipients.size(); first += lines) {
                List<PayoutEntry> entries = recipients.subList(first, first + lines).stream()
                        .map(key -> new Address(network.genesis().addressPrefix(), key).toString())
                        .map(address -> PayoutEntry.of(Quantity.of(100, SYMBOL), address))
                        .toList();
                all.add(pay(payer.payout(entries), wallet, network.network().nodes()));
            }
            network.network().awaitAgreement();
            requirePaidOnce(network.network().nodes().getFirst().client(), recipients);
            add("the first", new Rounds<>(all.subList(0, 1)));
            add("later ones", new Rounds<>(all.subList(1, all.size())));
        }
    }

    private static Payout pay(PayoutOrder order, LocalWallet wallet, List<LocalNode> nodes) {
        Duration walletCpu = wallet.cpuTime();
        long nodesCpu = cpuMillis(nodes);
        List<Long> answeredNanos = new ArrayList<>();
        long startNanos = System.nanoTime();
        order.sendAndWait(BOUND, _ -> answeredNanos.add(System.nanoTime()));
        return new Payout(
                (answeredNanos.getFirst() - startNanos) / 1e6,
                (System.nanoTime() - startNanos) / 1e6,
                (double) wallet.cpuTime().minus(walletCpu).toMillis(),
                (double) (cpuMillis(nodes) - nodesCpu));
    }

    private static long cpuMillis(List<LocalNode> nodes) {
        return nodes.stream().mapToLong(node -> node.cpuTime().toMillis()).sum();
    }

    private static void requirePaidOnce(NodeProbe node, List<PublicKey> recipients) {
        Map<PublicKey, Integer> paid = new HashMap<>();
        for (long height = node.status().height(); height > 0; height--) {
            node.rawBlock(Long.toString(height)).transactions().stream()
                    .filter(AssetTransaction.class::isInstance)
                    .flatMap(transaction -> ((AssetTransaction) transaction).operations().stream())
                    .flatMap(operation -> OperationView.recipientOf(operation).stream())
                    .forEach(recipient -> paid.merge(recipient, 1, Integer::sum));
        }
        long wrong = recipients.stream()
                .filter(key -> paid.getOrDefault(key, 0) != 1)
                .count();
        if (wrong > 0) {
            throw new IllegalStateException(wrong + " recipients were not paid exactly once");
        }
    }

    private void add(String which, Rounds<Payout> rounds) {
        report.add(Figure.of(
                "n",
                String.format(Locale.ROOT, "payout of %,d lines to all final, %s", lines, which),
                rounds.median(Payout::finalMillis),
                "ms",
                String.format(
                        Locale.ROOT,
                        "%s ms; accepted after %,.0f ms; CPU time of the wallet %,.0f ms, of all nodes %,.0f ms",
                        rounds.text(Payout::finalMillis),
                        rounds.median(Payout::acceptedMillis),
                        rounds.median(Payout::walletCpuMillis),
                        rounds.median(Payout::nodesCpuMillis))));
    }
}
