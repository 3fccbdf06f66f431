package dev.rensa.bench.comparison;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rensa.bench.finality.FinalChain;
import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.LocalPorts;
import dev.rensa.network.line.Lines;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Four validators of CometBFT 0.38 on loopback. {@code cometbft.properties} has their settings and the reasons. */
final class CometBft implements FinalChain {

    static final String COMMAND = "cometbft";

    private static final Duration MEETING_BOUND = Duration.ofMinutes(1);

    /**
     * Rensa's spacing counts from the last proposal, CometBFT's pause from the last commit. Its pause is shorter by
     * the time of a round of votes, so that it makes blocks as often.
     */
    private static final long ROUND_MILLIS = 20;

    private final List<RpcProcess> validators = new ArrayList<>();

    /** Says at which port one validator reaches the port of another. */
    private interface Routes {
        int port(int from, int to, int port);
    }

    private CometBft() {}

    /** Takes a build of CometBFT. Returns once all validators are connected and have a block. */
    static CometBft start(String program, Path directory, long spacingMillis) {
        return start(program, directory, settings(spacingMillis), (_, _, port) -> port);
    }

    /** The same at a distance. Each step of gossip costs time there, so a transaction goes to all peers. */
    static CometBft start(String program, Path directory, long spacingMillis, Lines lines) {
        Map<String, String> settings = settings(spacingMillis);
        settings.keySet().removeIf(name -> name.startsWith("mempool.experimental_max_gossip"));
        // A round of votes takes longer than the spacing, so Rensa makes no pause either.
        settings.put("consensus.timeout_commit", "0ms");
        return start(program, directory, settings, lines::route);
    }

    private static CometBft start(String program, Path directory, Map<String, String> settings, Routes routes) {
        run(program, "testnet", "--v", Integer.toString(VALIDATORS), "--o", directory.toString());
        List<Integer> ports = LocalPorts.free(VALIDATORS);
        CometBft chain = new CometBft();
        try {
            for (int i = 0; i < VALIDATORS; i++) {
                chain.validators.add(start(program, directory, i, ports, settings, routes));
            }
            chain.validators.forEach(CometBft::awaitConsensus);
            return chain;
        } catch (RuntimeException | AssertionError e) {
            chain.close();
            throw e;
        }
    }

    private static RpcProcess start(
            String program,
            Path directory,
            int number,
            List<Integer> ports,
            Map<String, String> settings,
            Routes routes) {
        // Each dials only the earlier ones. Two that dial each other at once may drop both connections.
        String peers = IntStream.range(0, number)
                .mapToObj(i -> run(
                                program,
                                "show-node-id",
                                "--home",
                                home(directory, i).toString()) + "@127.0.0.1:" + routes.port(number, i, ports.get(i)))
                .collect(Collectors.joining(","));
        Path home = home(directory, number);
        // Go collects garbage less often with as much memory as a node of Rensa has.
        List<String> command = new ArrayList<>(List.of("env", "GOGC=800", "GOMEMLIMIT=512MiB"));
        settings.forEach(
                (name, value) -> command.add("CMT_" + name.replace('.', '_').toUpperCase(Locale.ROOT) + "=" + value));
        command.addAll(List.of(
                program,
                "start",
                "--home=" + home,
                "--p2p.laddr=tcp://127.0.0.1:" + ports.get(number),
                "--p2p.persistent_peers=" + peers));
        return new RpcProcess(home, port -> {
            command.add("--rpc.laddr=tcp://127.0.0.1:" + port);
            return command;
        });
    }

    private static Path home(Path directory, int number) {
        return directory.resolve("node" + number);
    }

    private static Map<String, String> settings(long spacingMillis) {
        Properties file = new Properties();
        try (var text = CometBft.class.getResourceAsStream("cometbft.properties")) {
            file.load(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        String pause = Long.toString(Math.max(0, spacingMillis - ROUND_MILLIS));
        Map<String, String> settings = new HashMap<>();
        file.stringPropertyNames()
                .forEach(name -> settings.put(name, file.getProperty(name).replace("PAUSE", pause)));
        return settings;
    }

    private static void awaitConsensus(RpcProcess validator) {
        validator.awaitReady("status");
        Await.until(
                "CometBFT has all peers and a block",
                MEETING_BOUND,
                () -> validator.call("status").toString(),
                () -> validator.call("net_info").path("n_peers").asInt() == VALIDATORS - 1
                        && validator
                                        .call("status")
                                        .at("/sync_info/latest_block_height")
                                        .asLong()
                                > 0);
    }

    /** The version that the program reports. */
    static String version(String program) {
        return run(program, "version");
    }

    private static String run(String... command) {
        try {
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            if (process.onExit().join().exitValue() != 0) {
                throw new IllegalStateException(List.of(command) + " failed: " + output);
            }
            return output;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    RpcProcess first() {
        return validators.getFirst();
    }

    @Override
    public void listen(int validator, FinalBlocks listener) {
        // This event follows the commit. Unlike NewBlock, it does not carry the transactions.
        validators.get(validator).subscribe("/websocket", "subscribe", "tm.event='NewBlockEvents'", result -> {
            JsonNode block = result.at("/data/value");
            listener.committed(
                    block.path("height").asLong(), block.path("num_txs").asInt());
        });
    }

    @Override
    public void submit(int validator, List<byte[]> transactions) {
        // With an application in the process, even this cheapest call answers only after CheckTx.
        validators
                .get(validator)
                .callEach(
                        "broadcast_tx_async",
                        transactions.stream()
                                .map(Base64.getEncoder()::encodeToString)
                                .toList());
    }

    @Override
    public List<byte[]> block(long height) {
        return first().call("block", Long.toString(height))
                .at("/block/data/txs")
                .valueStream()
                .map(transaction -> Base64.getDecoder().decode(transaction.asText()))
                .toList();
    }

    @Override
    public Duration cpuTime() {
        return validators.stream().map(RpcProcess::cpuTime).reduce(Duration.ZERO, Duration::plus);
    }

    @Override
    public void close() {
        validators.forEach(RpcProcess::close);
    }
}
