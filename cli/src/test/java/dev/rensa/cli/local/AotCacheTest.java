package dev.rensa.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which cache a service gets. The process tests run on real ones. */
class AotCacheTest {

    private static final String APP = "wallet-service/target/quarkus-app/";

    @TempDir
    Path temp;

    private TestHome test;
    private Path entry;

    @BeforeEach
    void buildAndRecord() throws IOException {
        test = new TestHome(temp.resolve("home"));
        test.write(APP + "quarkus-run.jar", "runner");
        test.write(APP + "lib/main/protocol.jar", "first");
        entry = record();
    }

    @ParameterizedTest
    @CsvSource({"cache, true", "jvm, false", "'', false"})
    void shouldRecordAndUseACacheOnlyOnRequest(String packaging, boolean isWanted) throws IOException {
        TestHome user = new TestHome(temp.resolve("home"), "RENSA_PACKAGING=" + packaging);

        assertThat(user.processes().missingCache().isPresent()).isEqualTo(isWanted);
        assertThat(user.processes().command(ProcessName.WALLET, user.home.settings()))
                .contains(isWanted ? "-XX:AOTCache=" + entry.resolve("app.aot") : "-jar");
    }

    @Test
    void shouldIgnoreAndThenReplaceTheCacheOfAnotherBuild() throws IOException {
        Files.setLastModifiedTime(test.write(APP + "lib/main/protocol.jar", "other"), FileTime.fromMillis(1_000));

        assertThat(command("home")).contains("-jar");
        assertThat(record()).exists();
        assertThat(entry).doesNotExist();
    }

    @Test
    void shouldIgnoreTheCacheOfAnotherPlace() throws IOException {
        Files.move(temp.resolve("home"), temp.resolve("moved"));

        assertThat(command("moved")).contains("-jar");
    }

    @Test
    void shouldNeitherRecordNorUseACacheWhosePathHasAColon() throws IOException {
        test = new TestHome(temp.resolve("12:00"), "RENSA_PACKAGING=cache");
        test.write(APP + "quarkus-run.jar", "runner");

        assertThat(test.processes().missingCache()).isEmpty();

        record();
        assertThat(command("12:00")).contains("-jar");
    }

    @ParameterizedTest
    @ValueSource(strings = {"app.aot", "app.args", "checksum"})
    void shouldIgnoreADamagedCache(String file) throws IOException {
        Files.writeString(entry.resolve(file), "clasSes");
        assertThat(command("home")).contains("-jar");

        Files.delete(entry.resolve(file));
        assertThat(command("home")).contains("-jar");
    }

    private Path record() throws IOException {
        AotCache cache = new AotCache(test.home.aotCache(), test.home.root());
        String name = cache.name(ServiceKind.WALLET);
        test.write("aot-cache/new/app.aot", "classes");
        test.write("aot-cache/new/app.args", cache.program(ServiceKind.WALLET));
        cache.install(ServiceKind.WALLET, name, cache.folder().resolve("new"));
        return cache.folder().resolve(name);
    }

    private List<String> command(String folder) throws IOException {
        TestHome user = new TestHome(temp.resolve(folder), "RENSA_PACKAGING=cache");
        return user.processes().command(ProcessName.WALLET, user.home.settings());
    }
}
