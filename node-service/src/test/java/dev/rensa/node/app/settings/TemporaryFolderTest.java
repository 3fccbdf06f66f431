package dev.rensa.node.app.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TemporaryFolderTest {
    @Test
    void shouldBlameOnlyAnUnusableFolderAndOnlyForALibrary(@TempDir Path folder) {
        Throwable unloaded = new IllegalStateException(new UnsatisfiedLinkError());
        Path missing = folder.resolve("missing");

        assertThat(TemporaryFolder.explain(unloaded, missing).orElseThrow())
                .contains(missing + " cannot be written", "-Djava.io.tmpdir");
        assertThat(TemporaryFolder.explain(new IllegalStateException(), missing))
                .isEmpty();
        assertThat(TemporaryFolder.explain(unloaded, folder)).isEmpty();
        assertThat(folder).isEmptyDirectory();
    }
}
