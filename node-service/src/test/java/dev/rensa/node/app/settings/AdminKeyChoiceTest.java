package dev.rensa.node.app.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AdminKeyChoiceTest {

    @TempDir
    private Path directory;

    @Test
    void shouldReadTheKeyWithoutTheLineFeedOfItsFile() throws IOException {
        assertThat(AdminKeyChoice.of(Optional.empty(), file("secret\n"))).contains("secret");
    }

    @Test
    void shouldDemandAKeyThatNobodyHasIfTheFileIsMissing() {
        Optional<Path> missing = Optional.of(directory.resolve("missing"));

        assertThat(AdminKeyChoice.of(Optional.empty(), missing))
                .isPresent()
                .isNotEqualTo(AdminKeyChoice.of(Optional.empty(), missing));
    }

    @Test
    void shouldRefuseAnEmptyFileAndTwoKeys() {
        assertThatThrownBy(() -> AdminKeyChoice.of(Optional.empty(), file("\n")))
                .hasMessageContaining("is empty");
        assertThatThrownBy(() -> AdminKeyChoice.of(Optional.of("shared"), file("own")))
                .hasMessageContaining("choose one");
    }

    private Optional<Path> file(String text) throws IOException {
        return Optional.of(Files.writeString(directory.resolve("admin-key"), text));
    }
}
