package dev.rensa.bench.start;

import dev.rensa.bench.report.Figure;
import dev.rensa.bench.report.Report;
import dev.rensa.bench.report.Rounds;
import dev.rensa.cli.training.TrainingGenesis;
import dev.rensa.cli.training.TrainingLoad;
import dev.rensa.network.cluster.LocalExplorer;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalNode;
import dev.rensa.network.cluster.LocalService;
import dev.rensa.network.cluster.LocalWallet;
import dev.rensa.network.cluster.Packaging;
import dev.rensa.network.cluster.ServiceProcess;
import dev.rensa.network.cluster.ValidatorKeys;
import dev.rensa.protocol.genesis.Genesis;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Start time and memory of each service on the JVM, with an AOT cache, and as a native program if one is built. */
public final class StartBench {

    private static final int RUNS = 3;

    private static final List<String> NAMES = List.of("node", "wallet", "explorer");

    private record Start(double seconds, double mebibytes) {}

    private StartBench() {}

    public static void run(Report report, Path directory) {
        measure(Packaging.JVM, directory, report);
        measure(Packaging.CACHE, directory, report);
        if (NAMES.stream().allMatch(name -> Packaging.hasNativeProgram(name + "-service"))) {
            measure(Packaging.NATIVE, directory, report);
        } else {
            report.progress("native programs are skipped: build them with ./rensa native");
        }
    }

    /** Starts a service several times, and stops it again. */
    private static void measureStarts(String name, LocalService service, Packaging packaging, Report report) {
        List<Start> starts = new ArrayList<>();
        for (int i = 0; i < RUNS; i++) {
            // This may first record a cache.
            ServiceProcess process = service.start(packaging);
            long began = System.nanoTime();
            service.awaitReady();
            starts.add(new Start((System.nanoTime() - began) / 1e9, process.residentMebibytes()));
            process.stop();
        }
        Rounds<Start> rounds = new Rounds<>(starts);
        report.add(Figure.median("start to ready, " + name, rounds, Start::seconds, "s"));
        report.add(Figure.median("memory when ready, " + name, rounds, Start::mebibytes, "MiB"));
    }

    private static void measure(Packaging packaging, Path directory, Report report) {
        String form = packaging.name().toLowerCase(Locale.ROOT);
        Genesis genesis = TrainingGenesis.of(ValidatorKeys.first(2));
        try (LocalNetwork network = LocalNetwork.ofValidators(directory.resolve(form), 2, 2, genesis, Map.of());
                LocalWallet wallet = new LocalWallet(network, "wallet", Map.of());
                LocalExplorer explorer = new LocalExplorer(network, "explorer", Map.of())) {
            LocalNode node = network.nodes().getFirst();
            LocalNode peer = network.nodes().getLast();
            peer.start(Packaging.JVM);
            peer.awaitLive();
            List<LocalService> services = List.of(node, wallet, explorer);
            Map<String, ServiceProcess> processes = new LinkedHashMap<>();
            for (int i = 0; i < services.size(); i++) {
                String name = NAMES.get(i) + ", " + form;
                LocalService service = services.get(i);
                measureStarts(name, service, packaging, report);
                processes.put(name, service.start(packaging));
                service.awaitReady();
            }
            new TrainingLoad(List.of(node.client(), peer.client()), wallet.client(), explorer.client())
                    .run(TrainingLoad.Extent.FULL);
            processes.forEach((name, process) -> {
                report.add(Figure.of("memory after the load, " + name, process.residentMebibytes(), "MiB"));
                report.add(Figure.of(
                        "CPU time of start and load, " + name, process.cpuTime().toMillis() / 1e3, "s"));
            });
        }
    }
}
