package dev.rensa.network.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs the blocks {@code sh} of a page in their order. The line "Run on" above a block names the computers, which
 * run it at the same time. Words in capitals stand for what people send each other, and NAME for the computer's name.
 */
final class Guide {

    private static final Pattern BLOCK = Pattern.compile("(?s)\\*Run on: ([^*]*)\\*\\n\\n```sh\\n(.*?)```");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\b[A-Z_]+\\b");

    /** These may ask a question, and the test has no terminal. */
    private static final Pattern ASKING =
            Pattern.compile("(?m)^\\./rensa (up --genesis|restore|validators remove|joint sign).*");

    private final Office office;
    private final Iterator<MatchResult> blocks;
    private final Map<String, String> values = new HashMap<>();

    Guide(String text, Office office) {
        this.office = office;
        this.blocks = BLOCK.matcher(text).results().toList().iterator();
    }

    static String page(String name) throws IOException {
        return Files.readString(Path.of(System.getProperty("rensa.root"), "docs", name));
    }

    /** Runs the next block, which must contain these words. Returns the output of each computer. */
    Map<String, String> follow(String words) {
        MatchResult block = blocks.next();
        assertThat(block.group(2)).contains(words);
        Map<String, CompletableFuture<String>> runs = new LinkedHashMap<>();
        try (var threads = Executors.newCachedThreadPool()) {
            for (String name : block.group(1).split(", ", -1)) {
                runs.put(name, CompletableFuture.supplyAsync(() -> run(name, block.group(2)), threads));
            }
        }
        Map<String, String> outputs = new LinkedHashMap<>();
        runs.forEach((name, run) -> outputs.put(name, run.join()));
        return outputs;
    }

    /** Gives a placeholder the value of a pattern's group in an output, and returns that value. */
    String copy(String placeholder, String pattern, String output) {
        Matcher found = Pattern.compile(pattern, Pattern.MULTILINE).matcher(output);
        assertThat(found.find()).as("%s in %s", pattern, output).isTrue();
        values.put(placeholder, found.group(1));
        return found.group(1);
    }

    String copyJoinText(String output) {
        return copy("TEXT", "^ *\\./rensa up --join (\\S+)$", output);
    }

    String copyAddress(String placeholder, String output) {
        return copy(placeholder, "^(\\w+1p\\w+)$", output);
    }

    void requireEnd() {
        assertThat(blocks).isExhausted();
    }

    private String run(String name, String written) {
        String commands = PLACEHOLDER
                .matcher(written.replace("NAME", name))
                .replaceAll(word -> Matcher.quoteReplacement(values.getOrDefault(word.group(), word.group())));
        String output = office.computer(name).run(ASKING.matcher(commands).replaceAll("$0 --yes"));
        System.out.println(Instant.now() + " " + name + "$ " + commands + output);
        return output;
    }
}
