package dev.rensa.network.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the script asks Maven for, with stand-ins for Maven, GraalVM and the operating system. */
class NativeBuildTest {

    @TempDir
    private Path home;

    @Test
    void shouldIncludeTheLibrariesForMacOsOnlyThere() throws IOException {
        assertThat(buildOn("Darwin")).contains("-Dquarkus.native.resources.includes=", ".dylib", ".jnilib");
        assertThat(buildOn("Linux")).contains("-Dnative").doesNotContain("resources.includes");
    }

    @Test
    void shouldLetTheUserOfTheImageRunTheProgram() throws IOException {
        String output = ScriptParts.run(home, "console images native", """
                unset GRAALVM_HOME
                root=$home own_base=no container_program=engine RENSA_TAG=1
                build_native_artifact() { echo "$home/runner"; }
                native_build() { touch "$home/runner" && chmod 700 "$home/runner"; }
                engine() { ls -l "$home/runner" >&2; }
                native_images node
                """).output();

        assertThat(output).contains("-rwxr-xr-x");
    }

    private String buildOn(String system) throws IOException {
        return ScriptParts.run(home, "console native", """
                root=$home GRAALVM_HOME=$home
                mkdir -p "$home/bin" && cp "$0" "$home/bin/native-image"
                uname() { echo %s; }
                build_native_artifact() { echo "$home/missing"; }
                build_product() { echo "$*"; }
                native_build node
                """.formatted(system)).output();
    }
}
