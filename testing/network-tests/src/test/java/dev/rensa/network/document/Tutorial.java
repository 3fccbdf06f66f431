package dev.rensa.network.document;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.network.cluster.RensaScript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The commands of the tutorial, read from the document. A block {@code sh} is run. A block {@code text} after it is its
 * output, in which a line {@code …} stands for any lines, and {@code …} within a line for any text. Dates, times and the
 * width of columns do not count.
 */
public record Tutorial(String text) {

    private static final Path ROOT = Path.of(System.getProperty("rensa.root"));
    private static final Pattern STEP = Pattern.compile("(?s)```sh\\n(.*?)```(?:\\n\\n```text\\n(.*?)```)?");
    private static final List<String> LINKED = List.of("rensa", "cli", "examples", "helm");
    private static final String NEXT = "@@ next block\n";
    private static final String FAILED = "@@ a command failed\n";

    /** Commands, and their output if the document shows it. */
    record Block(String commands, Optional<String> output) {}

    public static Tutorial read(String name) throws IOException {
        return new Tutorial(Files.readString(ROOT.resolve("docs").resolve(name)));
    }

    public Tutorial sections(String... headings) {
        List<String> all = List.of(text.split("\n## "));
        return new Tutorial(Stream.of(headings)
                .map(heading -> all.stream()
                        .filter(section -> section.startsWith(heading + "\n"))
                        .findFirst()
                        .orElseThrow())
                .collect(Collectors.joining()));
    }

    /** Adapts something that must differ in a test, such as a port. */
    public Tutorial replacing(String written, String used) {
        assertThat(text).contains(written);
        return new Tutorial(text.replace(written, used));
    }

    List<Block> blocks() {
        return STEP.matcher(text)
                .results()
                .map(found -> new Block(found.group(1), Optional.ofNullable(found.group(2))))
                .toList();
    }

    /**
     * Runs all blocks in one shell, in a folder that looks like the checkout.
     *
     * @param home takes the place of {@code .rensa}
     * @param preparation shell commands that come first
     */
    public void play(Path folder, Path home, String preparation) throws IOException {
        play(folder, home, preparation, false);
    }

    /** Runs all blocks as a script of bash, or pastes them into zsh. */
    void play(Path folder, Path home, String preparation, boolean inZsh) throws IOException {
        for (String name : LINKED) {
            Files.createSymbolicLink(folder.resolve(name), ROOT.resolve(name));
        }
        Path script = Files.writeString(folder.resolve("tutorial.sh"), """
            cd "$TUTORIAL" || exit
            trap 'printf "%s"' ERR
            trap 'kill $(jobs -p) 2>/dev/null || true' EXIT
            %s
            %s""".formatted(
                        FAILED,
                        preparation,
                        blocks().stream()
                                .map(block -> "printf '" + NEXT + "'\n" + block.commands())
                                .collect(Collectors.joining())));
        RensaScript env = RensaScript.at(Path.of("/usr/bin/env"))
                .with("JAVA_HOME", System.getProperty("java.home"))
                .with("RENSA_HOME", home)
                .with("TZ", "UTC")
                .with("TUTORIAL", folder)
                .without("RENSA_WALLET_URL")
                .without("RENSA_API_KEY");
        String output = inZsh
                ? env.runAnswering(Files.readString(script), Zsh.INTERACTIVE.toArray(String[]::new))
                        .output()
                : env.run("bash", script.toString()).output();
        System.out.println(output);
        for (String name : LINKED) {
            Files.delete(folder.resolve(name));
        }
        List<String> outputs = List.of(output.split(NEXT, -1));
        assertThat(blocks()).isNotEmpty().hasSize(outputs.size() - 1);
        for (int index = 0; index < blocks().size(); index++) {
            check(blocks().get(index), outputs.get(index + 1));
        }
    }

    /** Only the last command of a block may fail, and only if the document shows its last line. */
    private static void check(Block block, String output) {
        String shown = block.output().orElse("…\n");
        String seen = !shown.endsWith("…\n") && output.endsWith(FAILED)
                ? output.substring(0, output.length() - FAILED.length())
                : output;
        assertThat(seen).as(block.commands()).doesNotContain(FAILED);
        String pattern = plain(shown)
                .lines()
                .map(line -> line.equals("…") ? "(?s:.*\\n)?" : linePattern(line))
                .collect(Collectors.joining());
        assertThat(plain(seen)).as(block.commands()).matches(pattern);
    }

    private static String linePattern(String line) {
        return Stream.of(line.split("…", -1)).map(Pattern::quote).collect(Collectors.joining(".*", "", "\\n"));
    }

    private static String plain(String output) {
        return output.replaceAll("\\d{4}-\\d\\d-\\d\\d( \\d\\d:\\d\\d)?", "DATE")
                .replaceAll(" +", " ");
    }
}
