package dev.rensa.network.cluster;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.rensa.cli.training.TrainingLoad;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Records the AOT caches of the services for the process tests, which start them hundreds of times. */
final class AotCaches {

    private static final List<String> MODULES = List.of("node-service", "wallet-service", "explorer-service");

    /** A recording process writes its cache when it ends. */
    private static final Duration STOP_BOUND = Duration.ofMinutes(5);

    private AotCaches() {}

    /** Records them unless they are newer than the services. Another JVM that needs them waits. */
    static synchronized void provide() {
        Path target = Packaging.target(MODULES.getFirst());
        try (FileChannel lock = FileChannel.open(target.resolve("app.aot.lock"), CREATE, WRITE)) {
            lock.lock();
            for (String module : MODULES) {
                if (isOutdated(module)) {
                    record(Files.createTempDirectory(target, "recording"));
                    return;
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isOutdated(String module) throws IOException {
        Path cache = Packaging.cache(module);
        Path jar = Packaging.target(module).resolve("quarkus-app/quarkus-run.jar");
        return !Files.exists(cache) || Files.getLastModifiedTime(cache).compareTo(Files.getLastModifiedTime(jar)) < 0;
    }

    private static void record(Path directory) {
        Map<String, String> settings = Map.of("rensa.mining.mode", "manual");
        try (LocalNetwork network = new LocalNetwork(directory, 2, DevelopmentGenesis.get(), settings);
                LocalWallet wallet = new LocalWallet(network, "wallet", Map.of());
                LocalExplorer explorer = new LocalExplorer(network, "explorer", Map.of())) {
            LocalNode node = network.nodes().getFirst();
            LocalNode peer = network.nodes().getLast();
            peer.start(Packaging.JVM);
            peer.awaitLive();
            List<ServiceProcess> processes = new ArrayList<>();
            List<LocalService> services = List.of(node, wallet, explorer);
            services.forEach(service -> processes.add(service.start(Packaging.RECORDING)));
            services.forEach(LocalService::awaitReady);
            new TrainingLoad(List.of(node.client(), peer.client()), wallet.client(), explorer.client()).runBriefly();
            processes.parallelStream().forEach(process -> process.terminate(STOP_BOUND));
        }
    }
}
