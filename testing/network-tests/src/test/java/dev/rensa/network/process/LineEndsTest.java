package dev.rensa.network.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The project's {@code .gitattributes} under the default setting of Git for Windows. */
class LineEndsTest {

    @Test
    void shouldCheckOutScriptsAndTestDataUnchanged(@TempDir Path home) throws IOException {
        var outcome = ScriptParts.run(home, "console", """
                unset "${!GIT_@}"
                mkdir -p "$home/before/cli/src/test/resources" && cd "$home/before"
                cp "$root"/{.gitattributes,rensa,mvnw.cmd} .
                printf 'a,b\\r\\n' >cli/src/test/resources/table.csv
                git init --quiet && git config core.autocrlf true
                git add . && git checkout-index --all --prefix=../after/
                diff -r -q -x .git . ../after
                """);

        assertThat(outcome.exitCode()).as(outcome.output()).isZero();
    }
}
