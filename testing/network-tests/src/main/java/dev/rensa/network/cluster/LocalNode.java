package dev.rensa.network.cluster;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** One node of a {@link LocalNetwork}: it keeps its ports and its data through kills and restarts. */
public final class LocalNode extends LocalService {

    private final int peerPort;
    private final NodeProbe client;

    LocalNode(
            String name, int httpPort, int managementPort, int peerPort, Path directory, Map<String, String> settings) {
        super("node-service", name, List.of(httpPort, managementPort), directory, settings);
        this.peerPort = peerPort;
        this.client = new NodeProbe(name, url());
        this.settings.put("rensa.name", name);
        this.settings.put("rensa.data-dir", directory.resolve(name).toString());
        this.settings.put("rensa.peer.host", "127.0.0.1");
        this.settings.put("rensa.peer.port", Integer.toString(peerPort));
        this.settings.put("quarkus.http.host", "127.0.0.1");
        this.settings.put("quarkus.management.host", "127.0.0.1");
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
        return ServiceProcess.start(name() + " " + arguments[0], output, command);
    }

    /** Changes a setting for the next start. */
    public void set(String setting, String value) {
        settings.put(setting, value);
    }

    public NodeProbe client() {
        return client;
    }

    public int peerPort() {
        return peerPort;
    }
}
