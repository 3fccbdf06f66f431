package dev.rensa.network.namespace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rensa.network.cluster.RensaScript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Computers on one switch. Each has the unpacked archive in a folder of its own, and sees no folder of another. */
final class Office implements AutoCloseable {

    private static final int FIRST_ADDRESS = 10;

    private final Map<String, Computer> computers = new LinkedHashMap<>();
    private final SwitchedNetwork network;

    /** The computers get the addresses from 192.0.2.10 on, and host names such as {@code ledger.bank.example}. */
    Office(Path work, String... names) throws IOException {
        Optional<String> hindrance = SwitchedNetwork.hindrance();
        assumeTrue(hindrance.isEmpty(), () -> "The guide is not tried: " + hindrance.orElseThrow());
        var packed = RensaScript.at(Path.of(System.getProperty("rensa.root"), "rensa"))
                .run("archive", "--no-build", work.toString());
        assertThat(packed.exitCode()).as(packed.output()).isZero();

        network = new SwitchedNetwork();
        List<String> hosts = new ArrayList<>(List.of("127.0.0.1 localhost"));
        for (String name : names) {
            String address = "192.0.2." + (FIRST_ADDRESS + computers.size());
            hosts.add(address + " ledger." + name + ".example");
            SwitchedNetwork.Machine machine = network.machine(name, SwitchedNetwork.Side.LEFT, address);
            // The nodes must not find a second way to each other.
            Command.ip(machine.namespace(), "link delete desk");
            computers.put(name, new Computer(name, machine, work));
        }
        Files.write(work.resolve("hosts"), hosts);
        computers.values().forEach(each -> each.run("tar -xzf ../../rensa-*.tar.gz --strip-components 1"));
    }

    Computer computer(String name) {
        return Objects.requireNonNull(computers.get(name), name);
    }

    @Override
    public void close() {
        try (network) {
            computers.values().forEach(Computer::switchOff);
        }
    }
}
