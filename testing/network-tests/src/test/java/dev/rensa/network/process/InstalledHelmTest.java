package dev.rensa.network.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which Helm and kubectl the checks use. */
class InstalledHelmTest {

    @TempDir
    Path home;

    @ParameterizedTest
    @CsvSource(textBlock = """
            a/helm a/kubectl, v4.2.0,  a
            a/helm b/kubectl, v4.2.0,  a:b
            a/helm a/kubectl, v3.19.0, download
            b/kubectl,        v4.2.0,  download
            """)
    void shouldDownloadOnlyWithoutInstalledProgramsThatWork(String programs, String version, String folders)
            throws IOException {
        String output = ScriptParts.run(home, "console kubetools", """
                cd "$home" && mkdir a b
                for program in %s; do { echo '#!/bin/sh' && echo echo %s; } >$program && chmod +x $program; done
                kubetools_download() { kubetools=download; }
                PATH=$home/a:$home/b
                kubetools_find && echo "$kubetools"
                """.formatted(programs, version))
                .output();

        assertThat(output.strip().replace(home + "/", "")).isEqualTo(folders);
    }
}
