package dev.rensa.wallet.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.fixture.MessageRules;
import dev.rensa.wallet.problem.WalletProblem;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TextsTest extends MessageRules {

    @Override
    protected String text(Locale language, String key, Object... arguments) {
        return PageResource.MESSAGES.text(language, key, arguments);
    }

    @Test
    void shouldHaveAJapaneseTextForEveryProblemCode() {
        assertThat(Stream.of(WalletProblem.values()).map(WalletProblem::code).filter(code -> !hasProblemText(code)))
                .as("codes without a line problem.<code> in ja.properties")
                .isEmpty();
    }
}
