package dev.rensa.network.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rensa.network.cluster.RensaScript.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code ./rensa test scripts} in a small copy without {@code .git}, where {@code old.py} and {@code old.sh} are exempt. */
@Tag("system")
class LintScriptsTest {

    @TempDir
    Path home;

    @Test
    void shouldFindScriptsByEndingOrFirstLine() throws IOException {
        Outcome outcome = run("""
                mkdir -p page/assets/libraries
                touch 'a new.sh' new.py new.js new.mts own.min.js page/assets/libraries/qr.min.js target/built.sh
                printf '#!/bin/sh' >run
                echo '#!/usr/bin/env bash' >start
                echo '#!/usr/bin/env python3' >tool
                echo 'Use /bin/sh' >notes
                lint_files
                """);

        assertThat(outcome.output().lines())
                .containsExactlyInAnyOrder(
                        "shell a new.sh",
                        "shell run",
                        "shell start",
                        "python new.py",
                        "python tool",
                        "javascript new.js",
                        "javascript new.mts",
                        "javascript own.min.js");
    }

    @Test
    void shouldLetNoFileJoinTheExemptOnes() throws IOException {
        Outcome outcome = run("touch new.py && echo new.py >>.ci/exempt.txt && lint_scripts");

        assertThat(outcome.output()).contains("The paths in .ci/exempt.txt must not change");
        assertThat(outcome.succeeded()).isFalse();
    }

    @Test
    void shouldFailIfAnExemptFileIsGone() throws IOException {
        Outcome outcome = run("rm old.py && lint_scripts");

        assertThat(outcome.output()).contains("old.py no longer exists");
        assertThat(outcome.succeeded()).isFalse();
    }

    @Test
    void shouldCheckAFileThatHasLeftTheList() throws IOException {
        Outcome outcome = run("""
                rm old.py && printf '# %s\\n' old.py old.sh >.ci/exempt.txt
                lint_shell() { echo "checking $1" && false; }
                lint_scripts
                """);

        assertThat(outcome.output()).contains("checking old.sh", "These checks failed: shell.");
        assertThat(outcome.succeeded()).isFalse();
    }

    /** It installs the pinned tools. */
    @Test
    @Tag("long")
    void shouldCheckStyleFormatAndTypesOfPython() throws IOException {
        assumeTrue(run("lint_has_python").succeeded(), "Python 3.15 with venv is missing");

        Outcome outcome = run("""
                check() { printf "$2" >"$1" && lint_scripts >"$home/log" 2>&1 && echo "$1 passes" || echo "$1 fails"; rm "$1"; }
                check typed.py 'def one() -> int:\\n    return 1\\n'
                check unused.py 'import os\\n'
                check crowded.py 'one=1\\n'
                check untyped.py 'def one():\\n    return 1\\n'
                check test_untyped.py 'def one():\\n    return 1\\n'
                """);

        assertThat(outcome.output().lines())
                .containsExactly(
                        "typed.py passes",
                        "unused.py fails",
                        "crowded.py fails",
                        "untyped.py fails",
                        "test_untyped.py passes");
    }

    private Outcome run(String lines) throws IOException {
        return ScriptParts.run(home, "console lint", """
                mkdir -p "$home"/copy/{.ci,target} && cd "$home/copy"
                cp -R "$root/.ci/python" .ci
                root=$PWD
                echo target/ >.gitignore
                touch old.py old.sh && printf '%s\\n' old.py old.sh >.ci/exempt.txt
                LINT_EXEMPT_CHECKSUM=$(cksum <.ci/exempt.txt)
                lint_javascript() { :; }
                """ + lines);
    }
}
