package dev.rensa.network.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rensa.network.cluster.RensaScript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Pastes the commands of every document into bash and into an interactive zsh. No program runs: the shells only record
 * each call with its arguments, and both records must be equal. For example, zsh passes a comment on as arguments, and
 * refuses a URL with a question mark unless it is in quotes.
 */
@Tag("system")
class PastedCommandsTest {

    private static final String COMMAND =
            "(?:[A-Z_]+=\\S* +)*(?:\\./|\\.ci/|site/|(?:apt|cd|cosign|curl|docker|etcd|export"
                    + "|for|git|helm|java|kind|kubectl|minikube|mv|npm|openssl|podman|psql|rclone|sqlite3|sudo|tar) )";

    /** A fenced block, an indented block that begins with a command, or a command in a sentence. */
    private static final Pattern SNIPPET = Pattern.compile("(?m)^```(\\w*)\\n((?s:.*?))^```"
            + "|(?<=\\n\\n)( {4,}(?:" + COMMAND + "|[A-Z_]+=|\\w+\\(\\) ).*\\n(?: {4,}.*\\n)*)"
            + "|`(" + COMMAND + "[^`\\n]*)`");

    /** The shells do not look such a program up, so it needs a function of its name. */
    private static final Pattern PROGRAM_WITH_PATH =
            Pattern.compile("(?m)(?:^|[|(;]|&&) *(?:\\w+=\\S* +)*([\\w.-]*/[\\w./-]+)(?= |$)");

    /** A shell would write this file itself. */
    private static final Pattern REDIRECTION_OUTSIDE = Pattern.compile("> *(/(?!dev/null)|\\.\\./)");

    private static final String RECORDER = """
        PATH=/none
        record() { printf '%s\\n' "$block: $(printf '<%s>' "$@")" >>"$HOME/calls"; echo value; }
        command_not_found_handle() { record "$@"; }
        command_not_found_handler() { record "$@"; }
        cd() { record cd "$@"; }
        kill() { record kill "$@"; }
        """;

    @TempDir
    Path work;

    @BeforeAll
    static void needZsh() {
        assumeTrue(Zsh.isInstalled(), "this test needs zsh: apt install zsh");
    }

    @Test
    void shouldCallTheSameProgramsInBashAndZsh() throws IOException {
        List<String> differences = new ArrayList<>();
        int snippetCount = 0;
        for (Path document : DocumentLinksTest.documents()) {
            List<String> snippets = snippets(Files.readString(document));
            snippetCount += snippets.size();
            differences(snippets).forEach(difference -> differences.add(document + ": " + difference));
        }

        assertThat(differences).isEmpty();
        assertThat(snippetCount).isGreaterThan(500);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Start:\n\n    ./rensa kind    # a cluster\n",
                "```sh\n# bank\n./rensa up\n```\n",
                "Run `curl http://127.0.0.1:8090/transfers?limit=1`.",
                "```sh\nCALL='kubectl -n rensa'\n$CALL get pods\n```\n",
                "```sh\nIMAGE=rensa\ndocker pull $IMAGE:latest\n```\n",
                "```sh\n./rensa pay 1 --memo \"Thanks!you\"\n```\n"
            })
    void shouldFindWhatZshReadsDifferently(String document) throws IOException {
        assertThat(differences(snippets(document))).isNotEmpty();
    }

    private static List<String> snippets(String document) {
        return SNIPPET.matcher(document)
                .results()
                .flatMap(PastedCommandsTest::commands)
                .toList();
    }

    private static Stream<String> commands(MatchResult snippet) {
        if (snippet.group(1) != null) {
            return Stream.of(snippet.group(2)).filter(_ -> snippet.group(1).equals("sh"));
        }
        return Stream.of(
                snippet.group(3) != null ? snippet.group(3).stripTrailing().stripIndent() : snippet.group(4));
    }

    /** The calls that only one of the shells makes. All snippets share one session, as for a reader of the page. */
    private List<String> differences(List<String> snippets) throws IOException {
        String pasted = String.join("\n", snippets);
        assertThat(pasted).doesNotContainPattern(REDIRECTION_OUTSIDE);
        StringBuilder session = new StringBuilder(RECORDER);
        PROGRAM_WITH_PATH
                .matcher(pasted)
                .results()
                .map(program -> program.group(1))
                .distinct()
                .forEach(program -> session.append("%s() { record %<s \"$@\"; }\n".formatted(program)));
        for (int index = 0; index < snippets.size(); index++) {
            session.append("block=%d\n%s\nwait\n".formatted(index + 1, snippets.get(index)));
        }
        session.append("block=last\nrecord end\n");

        List<String> ofBash = calls(List.of("bash", "-s"), session.toString());
        List<String> ofZsh = calls(Zsh.INTERACTIVE, session.toString());
        assertThat(ofBash).as("bash reads all of %s", pasted).contains("last: <end>");
        return Stream.concat(
                        ofBash.stream().filter(call -> !ofZsh.contains(call)).map(call -> "only bash, " + call),
                        ofZsh.stream().filter(call -> !ofBash.contains(call)).map(call -> "only zsh, " + call))
                .toList();
    }

    private List<String> calls(List<String> shell, String session) throws IOException {
        Path home = Files.createTempDirectory(work, "home").toRealPath();
        List<String> command = new ArrayList<>(
                List.of("-i", "HOME=" + home, "PATH=" + System.getenv("PATH"), "LC_ALL=C.UTF-8", "USER=reader"));
        command.addAll(shell);
        RensaScript.at(Path.of("/usr/bin/env"))
                .runAnswering("cd \"$HOME\" || exit\n" + session, command.toArray(String[]::new));
        return Files.readString(home.resolve("calls"))
                .replace(home.toString(), "~")
                .lines()
                .toList();
    }
}
