package dev.rensa.node.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.quorum.SearchResult.Fault;
import dev.rensa.node.quorum.SearchResult.Property;
import dev.rensa.node.quorum.SearchScene.Losses;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The short form of every scene keeps all properties. {@link VotingSearch} explains the method. */
@Tag("slow")
public class VotingSearchTest {

    /** All scenes share it, so that the JVM compiles the classes once. */
    private static SearchLoader loader;

    @BeforeAll
    static void load(@TempDir Path noMutants) {
        loader = new SearchLoader(noMutants);
    }

    @ParameterizedTest
    @EnumSource
    void shouldKeepAllProperties(SearchScenes scene) throws ReflectiveOperationException {
        check(loader, scene, scene.shortForm, EnumSet.allOf(Property.class));
    }

    static void check(SearchLoader loader, SearchScenes name, SearchScene scene, Set<Property> properties)
            throws ReflectiveOperationException {
        SearchResult result = loader.search(name.name(), scene, properties);

        assertThat(result.fault().map(Fault::story)).isEmpty();
        if (scene.losses != Losses.NONE) {
            assertThat(result.returns())
                    .as("histories in which the empty validator votes for a block")
                    .isPositive();
        }
    }
}
