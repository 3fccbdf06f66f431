package dev.rensa.network.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.RensaScript;
import dev.rensa.protocol.money.Amount;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/** A computer of an {@link Office}. Its services answer only on its own loopback, so every question is a command. */
final class Computer {

    static final String NODE = "http://127.0.0.1:8081";
    static final String WALLET = "http://127.0.0.1:8090";
    static final String EXPLORER = "http://127.0.0.1:8070";

    private static final Duration BOUND = Duration.ofMinutes(3);
    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The computer's own disk covers those of the others. Takes the office's folder, the name and the commands. */
    private static final String LOGIN = """
        mount --bind "$0/hosts" /etc/hosts && mount --bind "$0/disks/$1" "$0/disks" && cd "$0/disks/$1" && exec bash -ec "$2"
        """;

    private final String name;
    private final SwitchedNetwork.Machine machine;
    private final Path office;
    private final Path folder;

    Computer(String name, SwitchedNetwork.Machine machine, Path office) throws IOException {
        this.name = name;
        this.machine = machine;
        this.office = office;
        this.folder =
                Files.createDirectories(office.resolve("disks").resolve(name).resolve(name));
    }

    /** Returns the output of commands that must succeed. */
    String run(String commands) {
        var outcome = attempt(commands);
        assertThat(outcome.exitCode())
                .as("%s: %s%n%s", name, commands, outcome.output())
                .isZero();
        return outcome.output();
    }

    RensaScript.Outcome attempt(String commands) {
        return RensaScript.at(Path.of("/usr/bin/env"))
                .run(
                        "-i",
                        "PATH=" + System.getenv("PATH"),
                        "JAVA_HOME=" + System.getProperty("java.home"),
                        "RENSA_SERVICE_JAVA_TOOL_OPTIONS=-XX:TieredStopAtLevel=1",
                        "RENSA_PACKAGING=jvm",
                        "nsenter",
                        "--net=/run/netns/" + machine.namespace(),
                        "unshare",
                        "--mount",
                        "sh",
                        "-c",
                        LOGIN,
                        office.toString(),
                        name,
                        commands);
    }

    /** The answer, also that of an error. It is a missing node if the service is down. */
    JsonNode curl(String arguments) {
        try {
            return JSON.readTree(attempt("curl -s -m 120 " + arguments).output());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void await(String what, String url, Predicate<JsonNode> condition) {
        Await.until(name + ": " + what, BOUND, PAUSE, () -> curl(url).toString(), () -> condition.test(curl(url)));
    }

    void awaitCoins(String address, long coins) {
        await(
                address + " has " + coins + " coins",
                NODE + "/accounts/" + address,
                account -> account.path("balance").asLong()
                        == Amount.ofCoins(coins).mon());
    }

    /** Puts a copy of a file into the other's folder, as a person who sends it by mail. */
    void send(String file, Computer recipient) throws IOException {
        Files.copy(folder.resolve(file), recipient.folder.resolve(Path.of(file).getFileName()));
    }

    /** The TCP ports that other computers can reach. */
    List<Integer> openPorts() {
        return run("ss -Hltn | awk '{ print $4 }'")
                .lines()
                .filter(address -> !address.contains("127.0.0.1"))
                .map(address -> Integer.valueOf(address.substring(address.lastIndexOf(':') + 1)))
                .toList();
    }

    String processIds() {
        return run("cat .rensa/run/*.pid");
    }

    void sleep() {
        run("kill -STOP $(awk 1 .rensa/run/*.pid); ip link set eth0 down");
    }

    void wakeAt(String address) {
        machine.moveTo(address);
        run("kill -CONT $(awk 1 .rensa/run/*.pid)");
    }

    /** Ends all processes in its namespace, and shows the ends of their logs. */
    void switchOff() {
        Command.ask("ip", "netns", "pids", machine.namespace())
                .output()
                .lines()
                .flatMap(id -> ProcessHandle.of(Long.parseLong(id)).stream())
                .forEach(ProcessHandle::destroyForcibly);
        System.out.println("Logs of " + name + "\n"
                + attempt("for log in .rensa/log/*.log; do echo $log; grep -vP '^\\t' $log | tail -n 25; done")
                        .output());
    }
}
