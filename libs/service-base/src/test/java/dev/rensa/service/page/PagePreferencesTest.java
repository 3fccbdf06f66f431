package dev.rensa.service.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PagePreferencesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ja | en | en              | ja
               | ja | en              | ja
            xx | yy | fr,ja-JP        | ja
               |    | ja_JP           | ja
               |    | en-US,ja        | en
               |    | en;q=0.5,ja     | ja
               |    | fr              | en
               |    | ;;;             | en
               |    |                 | en
            """)
    void shouldTakeTheNamedLanguageThenTheSavedOneThenTheBrowsersThenEnglish(
            String named, String saved, String acceptLanguage, String expected) {
        assertThat(PagePreferences.choose(named, saved, acceptLanguage)).isEqualTo(Locale.of(expected));
    }
}
