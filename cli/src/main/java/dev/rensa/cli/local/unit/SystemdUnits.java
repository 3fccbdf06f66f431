package dev.rensa.cli.local.unit;

import dev.rensa.cli.local.DurableFiles;
import dev.rensa.cli.local.HomeAccess;
import dev.rensa.cli.local.HomeProcesses;
import dev.rensa.cli.local.NetworkHome;
import dev.rensa.cli.local.ProcessName;
import dev.rensa.cli.local.RunningProcess;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** One systemd service for each process of a folder, and a target for all of them. */
public final class SystemdUnits {

    private final NetworkHome home;
    private final String prefix;
    private final Terminal terminal;

    /** The names of all units begin with the prefix. */
    public SystemdUnits(NetworkHome home, String prefix, Terminal terminal) {
        if (!prefix.matches("[A-Za-z0-9][A-Za-z0-9_-]{0,63}")) {
            throw CommandFailure.usage("--prefix takes letters, digits and hyphens.");
        }
        if (!home.wasStarted()) {
            throw CommandFailure.refused("no-network", "No network was started yet. Start it once with ./rensa up.");
        }
        this.home = home;
        this.prefix = prefix;
        this.terminal = terminal;
    }

    /** The text of each unit, by the name of its file. */
    public Map<String, String> files() throws IOException {
        Map<String, String> files = new LinkedHashMap<>();
        for (ProcessName name : home.settings().names()) {
            files.put(unit(name) + ".service", service(name));
        }
        String services = String.join(" ", files.keySet());
        files.put(prefix + ".target", """
            [Unit]
            Description=Rensa
            Wants=%s

            [Install]
            WantedBy=multi-user.target
            """.formatted(services));
        return files;
    }

    /** The names of the variables that {@code up} would pass on. Units get none, because one may be a secret. */
    public List<String> omittedVariables() {
        return home.environment().keySet().stream()
                .filter(name -> name.matches("(?i)(rensa|quarkus)[_.].*|.*JAVA.*_OPTIONS"))
                .sorted()
                .toList();
    }

    private String service(ProcessName name) throws IOException {
        return """
            [Unit]
            Description=Rensa %1$s
            PartOf=%2$s.target
            Wants=network-online.target
            After=network-online.target time-sync.target
            RequiresMountsFor=%3$s
            StartLimitIntervalSec=0

            [Service]
            User=%4$s
            Environment=%5$s
            Environment=%6$s
            Environment=%7$s
            # This writes the script with the command line that ./rensa up would use now.
            ExecStartPre=/usr/bin/env bash %8$s units --prefix %2$s --prepare %1$s
            ExecStart=/usr/bin/env bash %9$s
            SyslogIdentifier=%2$s-%1$s
            TimeoutStartSec=10min
            SuccessExitStatus=143
            Restart=always
            RestartSec=5
            LimitNOFILE=65536
            NoNewPrivileges=yes
            """.formatted(
                name,
                prefix,
                quoted(home.data(name)),
                Files.getOwner(home.settingsFile()).getName(),
                quoted("RENSA_HOME=" + home.folder()),
                quoted("JAVA_HOME=" + System.getProperty("java.home")),
                quoted("RENSA_PACKAGING=" + terminal.variable("RENSA_PACKAGING").orElse("jvm")),
                argument(home.root().resolve("rensa")),
                argument(home.unitScript(name)));
    }

    /** Writes the script that becomes the service. It leaves the process id where the other commands look for it. */
    public void prepare(ProcessName name) throws IOException {
        try (var _ = HomeAccess.lock(home, terminal)) {
            List<String> command = new ArrayList<>(new HomeProcesses(home, terminal).prepareForUnit(name));
            command.add(1, RunningProcess.UNIT_OPTION + unit(name));
            DurableFiles.write(home.log(name), "systemd has this log: journalctl --unit " + unit(name) + "\n");
            DurableFiles.write(home.unitScript(name), """
                set -e
                unset RENSA_HOME RENSA_PACKAGING
                cd %s
                echo $$ >%s
                exec %s
                """.formatted(
                            forShell(Files.createDirectories(home.data(name))),
                            forShell(home.pidFile(name)),
                            command.stream().map(SystemdUnits::forShell).collect(Collectors.joining(" "))));
        }
    }

    private String unit(ProcessName name) {
        return prefix + "-" + name;
    }

    private static String quoted(Object value) {
        String escaped = value.toString().replace("\\", "\\\\").replace("\"", "\\\"");
        return "\"" + escaped.replace("\n", "\\n").replace("%", "%%") + "\"";
    }

    /** systemd expands variables only in command lines. */
    private static String argument(Path path) {
        return quoted(path).replace("$", "$$");
    }

    private static String forShell(Object word) {
        return "'" + word.toString().replace("'", "'\\''") + "'";
    }
}
