package dev.rensa.explorer.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.explorer.fixture.SplitNetwork;
import dev.rensa.explorer.lab.StoryView;
import io.quarkus.qute.Engine;
import io.quarkus.test.common.TestResourceScope;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** How the lab words the end of a double spend. */
@QuarkusTest
@WithTestResource(value = SplitNetwork.class, scope = TestResourceScope.MATCHING_RESOURCES)
class TaleTest {

    @Inject
    Engine templates;

    @Test
    void shouldNotExplainATieByMoreWork() {
        for (String stands : List.of("payment", "double-spend")) {
            assertThat(tale("done", 1, "aa", stands))
                    .contains("equally many blocks")
                    .doesNotContain("more work");
            assertThat(tale("done", 2, "aa", stands)).contains("more work");
        }
    }

    @Test
    void shouldNotCallSentTransfersCancelled() {
        assertThat(tale("ended", 2, null, null)).contains("was cancelled");
        assertThat(tale("ended", 2, "aa", null))
                .contains("can still be paid", "/tx/aa")
                .doesNotContain("cancelled");
    }

    /** The merchant's side mines one block. */
    private String tale(String state, int attackerBlocks, @Nullable String payment, @Nullable String stands) {
        StoryView.Facts facts = new StoryView.Facts(null, null, null, null, null, payment, null, 1L, stands, null);
        StoryView story = new StoryView(
                state, null, List.of(), List.of(), List.of(), 1, attackerBlocks, 0.1, "measured", 0, 0, facts, null);
        return templates
                .getTemplate("tale")
                .data("story", story, "shell", Map.of("root", "."))
                .setLocale(Locale.ENGLISH)
                .render();
    }
}
