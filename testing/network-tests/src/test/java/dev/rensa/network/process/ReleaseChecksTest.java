package dev.rensa.network.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.network.cluster.RensaScript;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code .ci/release} with stand-ins for its parts, of which {@code cluster} fails. */
class ReleaseChecksTest {

    @TempDir
    Path home;

    @Test
    void shouldRunAllPartsAndFailIfOneFails() throws IOException {
        RensaScript.Outcome outcome = release("");

        assertThat(outcome.output().lines().filter(line -> line.startsWith("ran ")))
                .hasSize(13)
                .contains("ran ./rensa test ConsensusMutantsTest -Dmutants=all --strict")
                .doesNotHaveDuplicates();
        assertThat(outcome.output()).containsPattern("cluster +FAILED").containsPattern("rehearsal +passed");
        assertThat(outcome.exitCode()).isEqualTo(1);
    }

    @Test
    void shouldRunOnlyTheNamedParts() throws IOException {
        RensaScript.Outcome outcome = release("long native");

        assertThat(outcome.output().lines().filter(line -> line.startsWith("ran ")))
                .containsExactly("ran ./rensa test long --yes --strict", "ran .ci/native");
        assertThat(outcome.exitCode()).isZero();
    }

    @Test
    void shouldRunNothingIfAPartIsUnknown() throws IOException {
        RensaScript.Outcome outcome = release("long nativ");

        assertThat(outcome.output()).contains("There is no part 'nativ'").doesNotContain("ran ");
        assertThat(outcome.exitCode()).isEqualTo(2);
    }

    @Test
    void shouldLeaveTheUsersClusterOfKindAlone() throws IOException {
        RensaScript.Outcome outcome = ScriptParts.run(home, "", """
                kind() { echo "ran kind $*" >&2 && echo rensa; }
                export -f kind
                RENSA_HOME=$home "$root/.ci/quick-start"
                """);

        assertThat(outcome.output().lines().filter(line -> line.startsWith("ran ")))
                .containsExactly("ran kind get clusters");
        assertThat(outcome.exitCode()).isEqualTo(1);
    }

    private RensaScript.Outcome release(String parts) throws IOException {
        return ScriptParts.run(home, "", """
                cd "$home" && mkdir .ci && cp "$root/.ci/release" .ci
                for script in rensa .ci/{run,lint,quick-start,cluster,native,rehearsal,arm,sign-in}; do
                    printf '%s\\n' '#!/bin/sh' 'echo ran "$0" "$@"' '[ "$0" != .ci/cluster ]' >"$script"
                    chmod +x "$script"
                done
                """ + ".ci/release " + parts);
    }
}
