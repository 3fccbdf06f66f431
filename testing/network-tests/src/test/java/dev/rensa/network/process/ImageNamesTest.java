package dev.rensa.network.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.network.cluster.RensaScript;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the scripts build images. */
class ImageNamesTest {

    @TempDir
    Path home;

    @ParameterizedTest
    @CsvSource({
        "docker, .Architecture, aarch64, linux/arm64",
        "docker, .Architecture, x86_64, linux/amd64",
        "podman, .Host.Arch, arm64, linux/arm64"
    })
    void shouldBuildForTheProcessorOfTheEngine(String engine, String field, String processor, String platform)
            throws Exception {
        RensaScript.Outcome outcome = ScriptParts.run(home, "console images", """
            export RENSA_TAG=1.2.3 RENSA_CONTAINERS=%1$s
            root=$home
            %1$s() { [ "$*" != "info --format {{%2$s}}" ] || echo %3$s; }
            jdk_use() { :; }
            build_prepare() { :; }
            build_product() { echo "$*"; }
            images_build node -Dquarkus.jib.base-jvm-image=mine
            """.formatted(engine, field, processor));

        assertThat(outcome.output())
                .contains("-Pimages", "-Dquarkus.jib.platforms=" + platform, "-Dquarkus.jib.base-jvm-image=mine");
    }

    @ParameterizedTest
    @CsvSource({
        "'', 0, true, Recorded node wallet explorer",
        "'', 1, true, Some images have no AOT cache",
        "'', 130, false, ''",
        "--aot node, 0, true, Recorded node wallet explorer",
        "--aot, 1, false, ''",
        "--no-aot, 0, true, ''",
        "-Dquarkus.jib.jvm-entrypoint=mine, 0, true, ''",
        "node, 0, true, ''"
    })
    void shouldAddCachesToAWholeSetOfImagesIfItCan(String options, int recording, boolean succeeds, String line)
            throws Exception {
        RensaScript.Outcome outcome = ScriptParts.run(home, "console images", """
            export RENSA_TAG=1.2.3 RENSA_CONTAINERS=true
            jdk_use() { :; }
            build_prepare() { :; }
            images_build_jvm() { :; }
            image_cache_add() { (exit %1$d); echo "Recorded $*"; }
            images_build %2$s
            """.formatted(recording, options));

        assertThat(outcome.succeeded()).isEqualTo(succeeds);
        assertThat(outcome.output()).contains(line);
        if (line.isEmpty()) {
            assertThat(outcome.output()).doesNotContain("Recorded", "AOT");
        }
    }
}
