package dev.rensa.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.fixture.Patience;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Finding and ending the services. {@code LibraryIT} in network-tests runs the real ones. */
class ServiceJvmTest {

    private static final Path OWN_JDK = Path.of(System.getProperty("java.home"));

    @TempDir
    private Path folder;

    /** Stands for a service. */
    public static final class Endless {
        private Endless() {}

        public static void main(String[] arguments) throws InterruptedException {
            Thread.currentThread().join();
        }
    }

    @Test
    void shouldSayWhatIsMissingAndUseTheInstalledJdkBesideAnOldOne() throws IOException {
        Path old = Files.createDirectory(folder.resolve("jdk-17"));
        Files.writeString(old.resolve("release"), "JAVA_VERSION=\"17.0.15\"\n");
        assertThatThrownBy(() -> InstalledServices.find(folder, Optional.empty(), old))
                .hasMessageContainingAll("node is not installed", "./rensa install");

        for (String service : List.of("node", "wallet")) {
            Files.createFile(Files.createDirectories(folder.resolve(service + "-service/target/quarkus-app"))
                    .resolve("quarkus-run.jar"));
        }
        assertThatThrownBy(() -> InstalledServices.find(folder, Optional.empty(), old))
                .hasMessageContainingAll("Java 25", "RENSA_JDK", "rensa.jdk")
                // An archive has no such command.
                .hasMessageNotContaining("./rensa install");

        Files.writeString(folder.resolve("java-home"), OWN_JDK + "\n");
        assertThat(InstalledServices.find(folder, Optional.empty(), old).java()).isEqualTo(OWN_JDK.resolve("bin/java"));
        assertThatThrownBy(() -> InstalledServices.find(folder, Optional.of(old), OWN_JDK))
                .hasMessageContaining("jdk-17");
    }

    /** The system closes the pipe in the same way when this JVM is killed. */
    @Test
    void shouldEndAndCleanUpWhenThePipeToItsParentCloses() throws IOException {
        Path network = folder.resolve("network");
        WatchedJvm service = WatchedJvm.start("node", OWN_JDK.resolve("bin/java"), endlessJar(), network, Map.of());
        try {
            service.process().getOutputStream().close();

            assertThat(service.process().onExit()).succeedsWithin(Patience.BOUND);
            assertThat(network).doesNotExist();
        } finally {
            service.kill();
        }
    }

    private Path endlessJar() throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, Endless.class.getName());
        String entry = Endless.class.getName().replace('.', '/') + ".class";
        Path file = folder.resolve("endless.jar");
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file), manifest);
                InputStream bytes = Endless.class.getResourceAsStream("/" + entry)) {
            jar.putNextEntry(new JarEntry(entry));
            bytes.transferTo(jar);
        }
        return file;
    }
}
