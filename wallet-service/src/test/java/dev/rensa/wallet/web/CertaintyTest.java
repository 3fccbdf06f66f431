package dev.rensa.wallet.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.fixture.WalletAnswer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The pages must end a request on the same refusals as the library. */
class CertaintyTest {

    @Test
    void shouldKnowWhichRefusalsFollowTheLookUpOfTheKey() throws IOException {
        String script = Files.readString(Path.of("src/main/resources/META-INF/resources/assets/wallet/certainty.js"));

        assertThat(Pattern.compile("const (?:TAKEN|AFTER_KEY_LOOKUP) = \\[([^]]*)]")
                        .matcher(script)
                        .results()
                        .flatMap(list -> Pattern.compile("[a-z-]+")
                                .matcher(list.group(1))
                                .results())
                        .map(code -> code.group()))
                .containsExactlyInAnyOrderElementsOf(WalletAnswer.AFTER_KEY_LOOKUP);
    }
}
