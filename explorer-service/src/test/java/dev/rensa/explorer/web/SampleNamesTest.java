package dev.rensa.explorer.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class SampleNamesTest {

    @Test
    void shouldTranslateOnlySampleAccounts() {
        Map<String, String> names = Map.of("a", "Faucet", "b", "node-1");

        assertThat(SampleNames.translated(names, "ja")).isEqualTo(Map.of("a", "フォーセット", "b", "node-1"));
        assertThat(SampleNames.translated(names, "en")).isEqualTo(names);
    }

    @Test
    void shouldFindTheEnglishNameForASearch() {
        assertThat(SampleNames.inEnglish("サンプル書店")).isEqualTo("Sample bookshop");
        assertThat(SampleNames.inEnglish("書店")).isEqualTo("書店");
    }
}
