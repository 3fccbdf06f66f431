package dev.rensa.explorer.web;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PageChangesTest {

    private final PageChanges changes = new PageChanges();

    @Test
    void shouldCopyTheLinesThatTheBrowserHas() {
        String version = changes.since("none", "a\nb\nc\nd").version();

        assertThat(changes.since(version, "a\nb\nnew\nd\na").json()).isEqualTo("[[0,2],\"new\",[3,1],[0,1]]");
    }

    @Test
    void shouldSendEverythingAfterAVersionWasEvicted() {
        String version = changes.since("none", "a\nb").version();
        changes.since("none", "x".repeat(PageChanges.MAX_CHARACTERS));

        assertThat(changes.since(version, "a\nb").json()).isEqualTo("[\"a\",\"b\"]");
    }
}
