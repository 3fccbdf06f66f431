package dev.rensa.network.cluster;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One node of a {@link LocalNetwork}: it keeps its ports and its data through kills and restarts. */
public final class LocalNode implements LocalService {

    private static final Duration READY_BOUND = Duration.ofMinutes(3);

    private final String name;
    private final int httpPort;
    private final int managementPort;
    private final int peerPort;
    private final Path log;
    private final Map<String, String> settings;
    private final NodeProbe client;
    private volatile @Nullable ServiceProcess process;

    LocalNode(
            String name, int httpPort, int managementPort, int peerPort, Path directory, Map<String, String> settings) {
        this.name = name;
        this.httpPort = httpPort;
        this.managementPort = managementPort;
        this.peerPort = peerPort;
        this.log = directory.resolve(name + ".log");
        this.client = new NodeProbe(name, url());
        this.settings = new HashMap<>(settings);
        this.settings.put("rensa.name", name);
        this.settings.put("rensa.data-dir", directory.resolve(name).toString());
        this.settings.put("rensa.peer.host", "127.0.0.1");
        this.settings.put("rensa.peer.port", Integer.toString(peerPort));
        this.settings.put("quarkus.http.host", "127.0.0.1");
        this.settings.put("quarkus.http.port", Integer.toString(httpPort));
        this.settings.put("quarkus.management.host", "127.0.0.1");
        this.settings.put("quarkus.management.port", Integer.toString(managementPort));
    }

    /** Starts the process without waiting for it. */
    public void start() {
        start(List.of());
    }

    /** Starts the process with further options for its JVM. */
    public void start(List<String> jvmOptions) {
        process = ServiceProcess.start(name, log, Packaging.selected().command("node-service", jvmOptions, settings));
    }

    /** Starts the program of another checkout on this node's data. */
    public void startFrom(Path checkout) {
        start(ServiceProgram.in(checkout));
    }

    /** Runs a command of the node's program with this node's settings. Its output is added to a file. */
    public ServiceProcess command(Path output, String... arguments) {
        return command(output, Map.of(), arguments);
    }

    /** The same with further variables of the environment. */
    public ServiceProcess command(Path output, Map<String, String> variables, String... arguments) {
        List<String> command = new ArrayList<>(List.of("env"));
        variables.forEach((variable, value) -> command.add(variable + "=" + value));
        command.addAll(Packaging.selected().command("node-service", List.of("-XX:TieredStopAtLevel=1"), settings));
        command.addAll(List.of(arguments));
        return ServiceProcess.start(name + " " + arguments[0], output, command);
    }

    /** Changes a setting for the next start. */
    public void set(String setting, String value) {
        settings.put(setting, value);
    }

    @Override
    public ServiceProcess start(Packaging packaging) {
        process = ServiceProcess.start(name, log, packaging.command("node-service", List.of(), settings));
        return running();
    }

    public void start(ServiceProgram program) {
        process = ServiceProcess.start(name, log, program.command("node-service", settings));
    }

    @Override
    public void awaitReady() {
        running().awaitReady(managementPort, READY_BOUND);
    }

    /** Waits until the liveness probe answers 200. */
    public void awaitLive() {
        running().awaitLive(managementPort, READY_BOUND);
    }

    /** SIGKILL. */
    public void kill() {
        running().kill();
        process = null;
    }

    /** SIGTERM, if it runs. */
    public void stop() {
        if (process != null) {
            process.stop();
            process = null;
        }
    }

    /** SIGTERM; returns the status that the process ended with, which must come within the bound. */
    public int terminate(Duration bound) {
        int status = running().terminate(bound);
        process = null;
        return status;
    }

    /** Waits until the process has ended by itself, within the bound; returns its status. */
    public int awaitEnd(Duration bound) {
        int status = running().awaitEnd(bound);
        process = null;
        return status;
    }

    /** Number of the process. */
    public long processId() {
        return running().id();
    }

    @Override
    public double metric(String seriesPrefix) {
        return running().metric(managementPort, seriesPrefix);
    }

    /** Resident memory in MiB. */
    public double residentMebibytes() {
        return running().residentMebibytes();
    }

    /** CPU time that the process has used since its start. */
    public Duration cpuTime() {
        return running().cpuTime();
    }

    public boolean isRunning() {
        return process != null;
    }

    public NodeProbe client() {
        return client;
    }

    public String name() {
        return name;
    }

    public int peerPort() {
        return peerPort;
    }

    public Path log() {
        return log;
    }

    public URI url() {
        return URI.create("http://127.0.0.1:" + httpPort);
    }

    private ServiceProcess running() {
        if (process == null) {
            throw new IllegalStateException(name + " does not run");
        }
        return process;
    }
}
