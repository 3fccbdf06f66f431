package dev.rensa.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The named code blocks of a document in docs. */
record DocumentExamples(String file) {
    String text() throws IOException {
        return Files.readString(Path.of("..", "..", "docs", "internals", file));
    }

    String block(String name) throws IOException {
        Matcher block =
                Pattern.compile("```" + name + "\n(.*?)```", Pattern.DOTALL).matcher(text());
        assertThat(block.find()).as("%s has a block ```%s", file, name).isTrue();
        return block.group(1);
    }

    /** The lines {@code name value} of a block. */
    Map<String, String> fields(String name) throws IOException {
        Map<String, String> lines = new LinkedHashMap<>();
        block(name).lines().forEach(line -> {
            int gap = line.indexOf(' ');
            lines.put(line.substring(0, gap), line.substring(gap).strip());
        });
        return lines;
    }

    /** The values of a block, one after the other. */
    byte[] bytes(String name) throws IOException {
        return HexFormat.of().parseHex(block(name).replaceAll("(?m)^\\S+|\\s", ""));
    }
}
