package dev.rensa.cli.training;

import dev.rensa.cli.local.AotCache;
import dev.rensa.cli.local.DurableFiles;
import dev.rensa.cli.local.HealthProbe;
import dev.rensa.cli.local.LogTail;
import dev.rensa.cli.local.NetworkSettings;
import dev.rensa.cli.local.ServiceCommand;
import dev.rensa.cli.local.ServiceKind;
import dev.rensa.cli.rest.ExplorerClient;
import dev.rensa.cli.rest.NodeClient;
import dev.rensa.client.Rensa;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Records the missing caches of an {@link AotCache} in a network of its own, which it deletes afterwards. */
public final class AotTraining {

    private static final Duration STEP_BOUND = Duration.ofMinutes(10);
    private static final Duration PAUSE = Duration.ofMillis(250);
    private static final String RECORDING = "-XX:AOTConfiguration=recording";

    /**
     * Becomes its arguments, and kills them when its input ends. So they end with this JVM, even after SIGKILL. If
     * memory runs out, Linux kills them before any real service.
     */
    private static final String ATTACHED = """
        { echo 1000 >/proc/self/oom_score_adj; } 2>/dev/null
        { read -r _; kill -KILL $$; } <&0 2>/dev/null &
        exec "$@"
        """;

    private final AotCache cache;
    private final Path scratch;
    private final Map<String, Process> processes = new LinkedHashMap<>();
    private final Map<String, URI> probes = new LinkedHashMap<>();
    private final Map<ServiceKind, String> missing = new EnumMap<>(ServiceKind.class);
    private final Set<Integer> ports = new HashSet<>();

    public AotTraining(AotCache cache) {
        this.cache = cache;
        this.scratch = cache.folder().resolve("scratch");
    }

    /** Waits while another process records in the same folder. */
    public void run() throws IOException {
        Path folder = Files.createDirectories(cache.folder());
        try (var lock = FileChannel.open(folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            lock.lock();
            Files.writeString(folder.resolve(".gitignore"), "*\n");
            recordMissing();
        }
    }

    private void recordMissing() throws IOException {
        for (ServiceKind kind : ServiceKind.values()) {
            if (cache.arguments(kind).isEmpty()) {
                missing.put(kind, cache.name(kind));
            }
        }
        if (missing.isEmpty()) {
            return;
        }
        DurableFiles.deleteTree(scratch);
        try {
            TrainingGenesis.write(Files.createDirectories(scratch));
            sendLoad();
            // A process writes its recording when it ends. One at a time needs less memory.
            for (Process process : List.copyOf(processes.values()).reversed()) {
                // Process.destroy would also close its input.
                process.toHandle().destroy();
                awaitEnd(process);
            }
            for (var each : missing.entrySet()) {
                assemble(each.getKey(), each.getValue());
            }
        } finally {
            processes.values().forEach(process -> awaitEnd(process.destroyForcibly()));
            DurableFiles.deleteTree(scratch);
        }
    }

    private void sendLoad() throws IOException {
        int first = freePort();
        int second = freePort();
        URI peer = startNode("peer", first, second);
        URI node = startNode("node", second, first);
        String nodes = node + "," + peer;
        URI wallet = start("wallet", ServiceKind.WALLET, Map.of("rensa.wallet.nodes", nodes));
        URI explorer = start("explorer", ServiceKind.EXPLORER, Map.of("rensa.explorer.nodes", nodes));
        probes.forEach(this::awaitReady);
        try (Rensa client = Rensa.at(wallet.toString())) {
            List<NodeClient> clients = List.of(new NodeClient("node", node), new NodeClient("peer", peer));
            new TrainingLoad(clients, client, new ExplorerClient(explorer)).run(TrainingLoad.Extent.BRIEF);
        }
    }

    private URI startNode(String name, int port, int portOfOther) throws IOException {
        return start(
                name,
                ServiceKind.NODE,
                Map.of(
                        "rensa.genesis-file",
                        "../genesis.json",
                        "rensa.key-file",
                        "../" + name + ".key",
                        "rensa.peer.host",
                        NetworkSettings.HOST,
                        "rensa.peer.port",
                        Integer.toString(port),
                        "rensa.discovery.static",
                        NetworkSettings.HOST + ":" + portOfOther));
    }

    private URI start(String name, ServiceKind kind, Map<String, String> own) throws IOException {
        Path folder = scratch.resolve(name);
        DurableFiles.write(result(name).resolve(AotCache.PROGRAM_FILE), cache.program(kind));
        Map<String, String> settings = new HashMap<>(own);
        settings.put("java.io.tmpdir", folder.toString());
        settings.put(kind.dataSetting(), folder.resolve("data").toString());
        URI url = listen("quarkus.http", settings);
        probes.put(name, listen("quarkus.management", settings).resolve("/q/health/ready"));
        boolean records = name.equals(kind.word()) && missing.containsKey(kind);
        List<String> options = records ? List.of("-XX:AOTMode=record", RECORDING) : List.of("-XX:TieredStopAtLevel=1");
        spawn(name, new ServiceCommand(kind, settings, Map.of()).with(options));
        return url;
    }

    private void assemble(ServiceKind kind, String cacheName) throws IOException {
        List<String> options = List.of("-XX:AOTMode=create", RECORDING, "-XX:AOTCache=result/" + AotCache.CACHE_FILE);
        if (awaitEnd(spawn(kind.word(), new ServiceCommand(kind, Map.of(), Map.of()).with(options))) != 0) {
            throw failure(kind.word(), "wrote no cache");
        }
        cache.install(kind, cacheName, result(kind.word()));
    }

    private Process spawn(String name, ServiceCommand service) throws IOException {
        List<String> command = service.ofJava(List.of("@result/" + AotCache.PROGRAM_FILE));
        Process process = attached(command, log(name))
                .directory(scratch.resolve(name).toFile())
                .start();
        processes.put(name, process);
        return process;
    }

    /** The process gets none of the user's variables, because one of them may name a real database, key or peer. */
    static ProcessBuilder attached(List<String> command, Path log) throws IOException {
        List<String> shell = Stream.concat(Stream.of("bash", "-c", ATTACHED, "rensa"), command.stream())
                .toList();
        ProcessBuilder process = ServiceCommand.logging(shell, log).redirectInput(ProcessBuilder.Redirect.PIPE);
        process.environment().keySet().retainAll(Set.of("PATH", "LANG", "LC_ALL", "LC_CTYPE", "LD_LIBRARY_PATH"));
        return process;
    }

    private void awaitReady(String name, URI probe) {
        long deadline = System.nanoTime() + STEP_BOUND.toNanos();
        boolean isReady = false;
        while (!isReady) {
            LockSupport.parkNanos(PAUSE.toNanos());
            isReady = HealthProbe.passes(probe);
            processes.forEach((other, process) -> {
                if (!process.isAlive()) {
                    throw failure(other, "has ended");
                }
            });
            if (System.nanoTime() - deadline > 0) {
                throw failure(name, "did not become ready");
            }
        }
    }

    private static int awaitEnd(Process process) {
        return process.onExit()
                .orTimeout(STEP_BOUND.toSeconds(), TimeUnit.SECONDS)
                .join()
                .exitValue();
    }

    private URI listen(String prefix, Map<String, String> settings) throws IOException {
        int port = freePort();
        settings.put(prefix + ".host", NetworkSettings.HOST);
        settings.put(prefix + ".port", Integer.toString(port));
        return URI.create("http://" + NetworkSettings.HOST + ":" + port);
    }

    private int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.ofLiteral(NetworkSettings.HOST))) {
            return ports.add(socket.getLocalPort()) ? socket.getLocalPort() : freePort();
        }
    }

    private Path result(String name) {
        return scratch.resolve(name, "result");
    }

    private Path log(String name) {
        return scratch.resolve(name, "log");
    }

    private IllegalStateException failure(String name, String what) {
        return new IllegalStateException("The " + name + " of the training " + what + ". Its log ends with:\n"
                + String.join("\n", LogTail.of(log(name)).lines()));
    }
}
