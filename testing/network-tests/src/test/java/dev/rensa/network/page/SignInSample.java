package dev.rensa.network.page;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/**
 * The files of examples/sign-in, with the hosts, ports and folders of a test in place of theirs.
 *
 * @param replacements applied in this order
 */
record SignInSample(List<Map.Entry<String, String>> replacements) {

    static final Path ROOT = Path.of(System.getProperty("rensa.root"));

    String text(String file) throws IOException {
        String text = Files.readString(ROOT.resolve("examples/sign-in").resolve(file));
        for (Map.Entry<String, String> replacement : replacements) {
            text = text.replace(replacement.getKey(), replacement.getValue());
        }
        return text;
    }

    /** Reads properties, or the variables of a shell. */
    Map<String, String> settings(String file) throws IOException {
        Properties lines = new Properties();
        lines.load(new StringReader(text(file).replace("'", "")));
        Map<String, String> settings = new HashMap<>();
        lines.stringPropertyNames().forEach(name -> settings.put(name, lines.getProperty(name)));
        return settings;
    }
}
