package dev.rensa.network.released;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.fixture.PostgresServer;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.compressors.xz.XZCompressorInputStream;

/** What a released version wrote, from the test resources. */
record ReleasedData(String version) {

    /** Only this release has a library and OpenAPI documents here, because only its programs must keep working. */
    static final ReleasedData LAST = new ReleasedData("0.8");

    /** Writes the data directories of nodes, wallet and explorer into a folder. */
    void extract(Path home) throws IOException {
        extract("data.tar.xz", home);
    }

    /** Writes the content of an archive into a folder. */
    void extract(String name, Path home) throws IOException {
        try (TarArchiveInputStream archive = new TarArchiveInputStream(new XZCompressorInputStream(open(name)))) {
            for (TarArchiveEntry entry = archive.getNextEntry(); entry != null; entry = archive.getNextEntry()) {
                Path file = home.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(file);
                } else {
                    Files.createDirectories(file.getParent());
                    Files.copy(archive, file);
                }
            }
        }
    }

    /** Extracts the data of a quorum network, and prepares its validators; none is started. */
    LocalNetwork validators(Path home) throws IOException {
        return validators(home, Map.of());
    }

    LocalNetwork validators(Path home, Map<String, String> settings) throws IOException {
        extract(home);
        Genesis genesis = GenesisDocument.parse(text("genesis.json"));
        // The validators are listed if they have changed since the genesis.
        int count = Math.max(
                expected().at("/node/validators").size(),
                genesis.quorum().orElseThrow().validators().keys().size());
        for (int number = 1; number <= count; number++) {
            Files.move(home.resolve("node-" + number), home.resolve("node-" + (number - 1)));
        }
        return new LocalNetwork(home, count, genesis, settings);
    }

    /** Starts a server with the database that the {@code wallet} or the {@code explorer} had in PostgreSQL. */
    PostgresServer postgres(String service) throws IOException, SQLException {
        String dump = unpack("postgresql-" + service + ".sql.xz");
        PostgresServer server = PostgresServer.durable();
        try {
            server.execute(dump);
        } catch (SQLException e) {
            server.close();
            throw e;
        }
        return server;
    }

    String text(String file) throws IOException {
        return new String(bytes(file), StandardCharsets.UTF_8);
    }

    /** The values that must be there. */
    JsonNode expected() throws IOException {
        return new ObjectMapper().readTree(bytes("expected.json"));
    }

    /** The OpenAPI document of {@code node}, {@code wallet} or {@code explorer}. */
    JsonNode api(String service) throws IOException {
        return new ObjectMapper().readTree(unpack("openapi-" + service + ".json.xz"));
    }

    /** Calls, each with its {@code service}, its {@code path} and the released {@code answer}. */
    JsonNode answers() throws IOException {
        return new ObjectMapper().readTree(unpack("answers.json.xz"));
    }

    private String unpack(String file) throws IOException {
        try (InputStream content = new XZCompressorInputStream(open(file))) {
            return new String(content.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    byte[] bytes(String file) throws IOException {
        try (InputStream input = open(file)) {
            return input.readAllBytes();
        }
    }

    private InputStream open(String file) {
        return Objects.requireNonNull(
                ReleasedData.class.getResourceAsStream("/released/" + version + "/" + file), file + " is missing");
    }

    @Override
    public String toString() {
        return version;
    }
}
