package dev.rensa.explorer.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.fixture.MessageRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class TextsTest extends MessageRules {

    @Override
    protected String text(Locale language, String key, Object... arguments) {
        return PageRenderer.MESSAGES.text(language, key, arguments);
    }

    @Test
    void shouldUseTheUsualJapaneseTerms() throws IOException {
        assertThat(Files.readString(Path.of("src/main/resources/messages/ja.properties")))
                .doesNotContain("取引", "採掘", "連鎖", "実験室", "口座");
    }
}
