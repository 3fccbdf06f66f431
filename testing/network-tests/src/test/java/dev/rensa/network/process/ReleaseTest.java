package dev.rensa.network.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.network.cluster.RensaScript;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Releases a small repository. Its other commands only print what they would work on. */
class ReleaseTest {

    private static final String RELEASE = "release 7.10.0 registry.example/team --own-base";

    @TempDir
    private Path home;

    @BeforeEach
    void createRepository() throws IOException {
        succeed("""
                git init --quiet && git config user.name test && git config user.email test@rensa.example
                mkdir -p helm/rensa
                echo 'appVersion: 7.10.0-SNAPSHOT' >helm/rensa/Chart.yaml
                printf '%s\\n' 'own 7.10.0-SNAPSHOT' 'library 7.10.0' >pom.xml
                printf '%s\\n' '## 7.10.0 (unreleased)' '- New' '## 7.9.0 (2026-01-01)' '- Old' >CHANGELOG.md
                printf '%s\\n' '#!/bin/sh' '[ -z "$OFFLINE" ] && echo "$* with $(head -n 1 pom.xml)."' >rensa
                chmod +x rensa && git add . && git commit --quiet --message First
                """);
    }

    @Test
    void shouldPublishTheVersionAndStartTheNext() throws IOException {
        assertThat(succeed(RELEASE))
                .containsSubsequence(
                        "archive with own 7.10.0.", "publish registry.example/team --own-base with own 7.10.0.")
                .doesNotContain("install");

        assertThat(succeed("git show v7.10.0:pom.xml")).isEqualTo("own 7.10.0\nlibrary 7.10.0\n");
        assertThat(succeed("git show HEAD:pom.xml")).isEqualTo("own 7.11.0-SNAPSHOT\nlibrary 7.10.0\n");
        assertThat(succeed("git show HEAD:CHANGELOG.md"))
                .containsPattern("^## 7.11.0 \\(unreleased\\)\n\n## 7.10.0 \\([0-9-]{10}\\)\n- New");
        assertThat(run("release 7.11.0 registry.example").output()).contains("lists nothing");
    }

    @Test
    void shouldDeployTheLibraryLast() throws IOException {
        assertThat(succeed(RELEASE + " --maven-repository team::file:///srv/maven"))
                .containsSubsequence(
                        "publish registry.example/team --own-base with own 7.10.0.",
                        "install --maven-repository team::file:///srv/maven with own 7.10.0.");
    }

    @Test
    void shouldKeepAPublishedReleaseAndSayHowToDeployItsRefusedLibrary() throws IOException {
        succeed("""
                printf '%s\\n' '#!/bin/sh' '[ "$1" != install ]' >rensa
                git commit --quiet --all --message Second && git branch --move trunk
                """);

        RensaScript.Outcome outcome = run(RELEASE + " --maven-repository team::file:///srv/maven");

        assertThat(outcome.succeeded()).isFalse();
        assertThat(outcome.output())
                .contains("git checkout v7.10.0 && ./rensa install --maven-repository team::file:///srv/maven")
                .doesNotContain("repeat this command");
        assertThat(succeed("git tag; git branch --show-current; git log -1 --format=%s"))
                .isEqualTo("v7.10.0\ntrunk\nStart version 7.11.0-SNAPSHOT\n");
    }

    @ParameterizedTest
    @CsvSource({
        "release v8.0.0 registry.example, Usage",
        "release 8.0.0, Usage",
        "release 8.0.0 team, Usage",
        "release 8.0.0 registry.example --maven-repository, takes ID::URL",
        "release 8.0.0 registry.example --maven-repository https://maven.example, takes ID::URL",
        "release 7.9.0 registry.example, 7.9.0 is already released",
        "release 7.8.1 registry.example, 7.9.0 is already released",
        "git tag v8.0.0; release 8.0.0 registry.example, 8.0.0 is already released",
        "git checkout --detach; release 8.0.0 registry.example, Check out a branch",
        "touch new; release 8.0.0 registry.example, uncommitted changes",
        "RENSA_TAG=other release 8.0.0 registry.example, Unset RENSA_TAG",
        "assume_yes=no release 8.0.0 registry.example </dev/null, Nothing was changed"
    })
    void shouldRefuseWithoutAnyChange(String lines, String message) throws IOException {
        RensaScript.Outcome outcome = run(lines);

        assertThat(outcome.succeeded()).isFalse();
        assertThat(outcome.output()).contains(message);
        assertThat(succeed("git diff; git log --format=%s")).isEqualTo("First\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"export OFFLINE=yes", "chart_make() { false; }"})
    void shouldLeaveTheBranchUnchangedAfterAFailure(String fault) throws IOException {
        String state = "git status --short --branch; git log --all --oneline";
        String before = succeed(state);

        RensaScript.Outcome outcome = run(fault + "; " + RELEASE);

        assertThat(outcome.succeeded()).isFalse();
        assertThat(outcome.output()).contains("repeat this command");
        assertThat(succeed(state)).isEqualTo(before);
        assertThat(succeed(RELEASE)).contains("Released 7.10.0");
    }

    @Test
    void shouldKeepEditsThatWereMadeDuringAFailedRelease() throws IOException {
        succeed("""
                printf '%s\\n' '#!/bin/sh' 'echo "- Edited" >>CHANGELOG.md; false' >rensa
                git commit --quiet --all --message Second && git branch --move trunk
                """);

        assertThat(run(RELEASE).output()).contains("Return with: git checkout --merge trunk");

        assertThat(succeed("git checkout --quiet --merge trunk; git branch --show-current; cat CHANGELOG.md"))
                .contains("trunk\n## 7.10.0 (unreleased)\n", "- Old\n- Edited\n");
    }

    private String succeed(String lines) throws IOException {
        RensaScript.Outcome outcome = run(lines);
        assertThat(outcome.succeeded()).as(outcome.output()).isTrue();
        return outcome.output();
    }

    private RensaScript.Outcome run(String lines) throws IOException {
        return ScriptParts.run(home, "console images install publish release", """
                unset "${!GIT_@}" RENSA_TAG
                export GIT_CONFIG_GLOBAL=/dev/null GIT_CONFIG_NOSYSTEM=1
                root=$home/repository assume_yes=yes
                mkdir -p "$root"
                cd "$root"
                jdk_use() { :; }
                build_check_nothing_runs() { :; }
                build_hold() { :; }
                chart_make() { :; }
                """ + lines);
    }
}
