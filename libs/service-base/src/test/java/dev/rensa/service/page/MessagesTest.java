package dev.rensa.service.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quarkus.qute.Engine;
import io.quarkus.qute.HtmlEscaper;
import io.quarkus.qute.Variant;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class MessagesTest {

    private final Engine engine = Engine.builder()
            .addDefaults()
            .addResultMapper(new HtmlEscaper(List.of(Variant.TEXT_HTML)))
            .addNamespaceResolver(new Messages(MessagesTest.class))
            .build();

    @Test
    void shouldFillInArgumentsInTheLanguageOfThePage() {
        assertThat(render("{msg:paid('Aiko', 1)}", Locale.ENGLISH)).isEqualTo("Aiko&#39;s 1 coin in slot 1");
        assertThat(render("{msg:paid('Aiko', 1234L)}", Locale.ENGLISH)).endsWith("1,234 coins in slot 1234");
        assertThat(render("{msg:paid('Aiko', 1234)}", Locale.JAPANESE)).isEqualTo("1,234 コイン（Aiko）");
    }

    @Test
    void shouldEscapeTextAndArgumentsOnceAndEvaluateNeither() {
        assertThat(render("{msg:plain}", Locale.ENGLISH)).isEqualTo("It&#39;s {literal} &lt;b&gt;");
        assertThat(render("{msg:paid(name, 1)}", Locale.JAPANESE)).isEqualTo("1 コイン（&lt;i&gt;{count}）");
    }

    @Test
    void shouldFailOnAnUnknownKeyOrAMissingArgument() {
        assertThatThrownBy(() -> render("{msg:gone}", Locale.JAPANESE))
                .hasMessageContaining("messages/ja.properties has no text gone");
        assertThatThrownBy(() -> render("{msg:paid('Aiko')}", Locale.ENGLISH))
                .hasMessageContaining("no text paid with 1 parameters");
    }

    private String render(String template, Locale language) {
        return engine.parse(template, Variant.forContentType(Variant.TEXT_HTML))
                .data("name", "<i>{count}")
                .setLocale(language)
                .render();
    }
}
