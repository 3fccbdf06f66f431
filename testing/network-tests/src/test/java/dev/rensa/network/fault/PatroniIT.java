package dev.rensa.network.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Plays the {@link PatroniStory} in a network namespace of its own, where it may delay and drop packets. The test prints
 * its times, and {@code -Dpatroni.rounds=N} repeats the faults for a median.
 */
@Tag("long")
class PatroniIT {

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path servers;

    @Test
    void shouldPayEachRequestOnceAndGoOnAfterEveryFault() throws IOException, InterruptedException {
        assumeTrue(
                "root".equals(System.getProperty("user.name"))
                        && Stream.of("/usr/bin/patroni", "/usr/bin/etcd", "/usr/lib/postgresql", "/dev/net/tun")
                                .map(Path::of)
                                .allMatch(Files::exists),
                "this test needs root, /dev/net/tun, and Debian's patroni, python3-etcd, etcd-server and postgresql");

        Process story = new ProcessBuilder(command()).redirectErrorStream(true).start();
        try {
            Thread output =
                    Thread.startVirtualThread(() -> story.inputReader().lines().forEach(System.out::println));
            int status = story.waitFor();
            output.join();
            assertThat(status)
                    .as("the story's exit status; its output has the cause")
                    .isZero();
        } finally {
            story.destroyForcibly();
        }
    }

    private List<String> command() {
        // When the story's process ends, the kernel ends all others of its namespace of processes.
        List<String> words = new ArrayList<>(List.of("unshare", "--net", "--pid", "--mount-proc", "--kill-child"));
        // The first process of that namespace must collect the ended servers, which a shell does.
        words.addAll(List.of("sh", "-c", "\"$@\"; exit $?", "sh"));
        words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        words.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED"));
        System.getProperties().stringPropertyNames().stream()
                .filter(name -> name.matches("(rensa|service|patroni)\\..*|java.io.tmpdir|java.class.path"))
                .forEach(name -> words.add("-D" + name + "=" + System.getProperty(name)));
        words.addAll(List.of(PatroniStory.class.getName(), directory.toString(), servers.toString()));
        return words;
    }
}
