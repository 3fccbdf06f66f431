package dev.rensa.explorer.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.qute.i18n.MessageBundle;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Qute silently shows English where a Japanese text is missing. */
class TranslationsTest {

    @ParameterizedTest
    @ValueSource(
            classes = {
                Texts.class,
                NetworkTexts.class,
                FigureTexts.class,
                LabTexts.class,
                QuorumTexts.class,
                TransactionTexts.class,
                ProblemTexts.class
            })
    void shouldTranslateEveryTextWithTheUsualTerms(Class<?> bundle) throws IOException {
        String name = bundle == Texts.class
                ? "msg"
                : bundle.getAnnotation(MessageBundle.class).value();
        String japanese = Files.readString(Path.of("src/main/resources/messages", name + "_ja.properties"));

        assertThat(japanese.lines().map(line -> line.split("=", 2)[0]))
                .containsAll(Stream.of(bundle.getMethods()).map(Method::getName).toList());
        assertThat(japanese).doesNotContain("取引", "採掘", "連鎖", "実験室", "口座");
    }
}
