package dev.rensa.node.quorum;

import dev.rensa.node.quorum.SearchResult.Property;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The deep form of every scene. The short forms compare the ways to each state, which would double the time here. */
@Tag("long")
@Timeout(value = 1, unit = TimeUnit.HOURS)
class DeepVotingSearchTest {

    private static SearchLoader loader;

    @BeforeAll
    static void load(@TempDir Path noMutants) {
        loader = new SearchLoader(noMutants);
    }

    @ParameterizedTest
    @EnumSource
    void shouldKeepAllProperties(SearchScenes scene) throws ReflectiveOperationException {
        VotingSearchTest.check(
                loader, scene, scene.deepForm, EnumSet.complementOf(EnumSet.of(Property.EQUAL_STATES_ACT_ALIKE)));
    }
}
