package dev.rensa.network.document;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** {@code QuorumDemoIT} and {@code ClusterTutorialIT} run the English tutorial, and {@code ManualIT} the README. */
class TutorialTest {

    @Test
    void shouldHaveTheSameCommandsAndOutputInJapanese() throws IOException {
        Tutorial english = Tutorial.read("shop/tutorial.md");
        Tutorial japanese = Tutorial.read("shop/tutorial.ja.md");

        assertThat(japanese.blocks()).isNotEmpty().isEqualTo(english.blocks());
        assertThat(indented(japanese)).isEqualTo(indented(english)).contains("    ./rensa up");
    }

    @Test
    void shouldHaveAllCommandsInSectionsThatATestRuns() throws IOException {
        Tutorial tutorial = Tutorial.read("shop/tutorial.md");

        assertThat(tutorial.sections("On this machine", "From Java", "On Kubernetes")
                        .blocks())
                .isEqualTo(tutorial.blocks());
    }

    @Test
    void shouldHaveTheSameCommandsAndOutputInBothReadmes() throws IOException {
        assertThat(Tutorial.read("../README.ja.md").blocks())
                .isNotEmpty()
                .isEqualTo(Tutorial.read("../README.md").blocks());
    }

    @Test
    void shouldHaveTheSameCommandsInBothTours() throws IOException {
        assertThat(Tutorial.read("start/tour.ja.md").blocks())
                .isNotEmpty()
                .isEqualTo(Tutorial.read("start/tour.md").blocks());
    }

    private static List<String> indented(Tutorial tutorial) {
        return tutorial.text().lines().filter(line -> line.startsWith("    ./")).toList();
    }
}
