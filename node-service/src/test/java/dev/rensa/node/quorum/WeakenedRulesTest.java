package dev.rensa.node.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.quorum.SearchResult.Fault;
import dev.rensa.node.quorum.SearchResult.Property;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the search: no scene passes because nothing happens in it, and each property can fail. */
@Tag("long")
class WeakenedRulesTest {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @EnumSource
    void shouldForkUnderTheWeakenedRule(SearchScenes scene) throws Exception {
        assertThat(storyOf(scene, scene.weakened, Property.ONE_FINAL_BLOCK_PER_HEIGHT))
                .contains("are final");
    }

    @Test
    void shouldTellHowAValidatorContradictsALostVote() throws Exception {
        SearchScenes scene = SearchScenes.LOST_VOLUME;

        assertThat(storyOf(scene, scene.weakened, Property.NO_CONTRADICTION))
                .containsSubsequence(
                        "Validator 1 contradicts itself",
                        "validator 1 loses its volume",
                        "Validator 1, on a new volume:",
                        "has reached the answers of the validators [0, 2, 3]",
                        ", and votes to ");
    }

    @Test
    void shouldNoticeThatARestartForgetsVotes() throws Exception {
        Mutant forgetful = Mutant.of("quorum.OwnVotes | votes.addAll(stored.votes()); |");

        assertThat(storyOf(SearchScenes.ONE_LIAR, forgetful, Property.NO_CONTRADICTION))
                .contains("contradicts itself", "restarts");
    }

    @Test
    void shouldNoticeAContradictionInASlotThatEndedLongAgo() throws Exception {
        Mutant forgetful = Mutant.of("quorum.OwnVotes | votes.add(vote); highestSlot | votes.add(vote);"
                + " votes.removeIf(old -> old.statement().kind() == VoteKind.SKIP && vote.statement().kind() =="
                + " VoteKind.FINALIZE && old.statement().slot() + 2 <= vote.statement().slot()); highestSlot");

        assertThat(storyOf(SearchScenes.ONE_LIAR, forgetful, Property.NO_CONTRADICTION))
                .contains("contradicts itself with its vote to finalize");
    }

    @Test
    void shouldNoticeAFinalBlockThatANodeWouldRefuse() throws Exception {
        Mutant hasty = Mutant.of("quorum.finality.VotingConsensus | after.finalizedIn(certificate.statement().slot())"
                + " | after.finalizedIn(2 * certificate.statement().slot() - Proposal.of(header).slot())");

        assertThat(storyOf(SearchScenes.ONE_LIAR, hasty, Property.FINAL_BLOCKS_ARE_ACCEPTED))
                .contains("A node refuses");
    }

    @Test
    void shouldStopAValidatorBeforeItFinalizesASlotThatItHasSkipped() throws Exception {
        Mutant careless = Mutant.of("quorum.Validator | !isOnlySkipped(slot) && mayEnd(slot)"
                + " | !isOnlySkipped(slot) && !own.has(slot, VoteKind.FINALIZE)");

        assertThat(storyOf(SearchScenes.ONE_LIAR, careless, Property.INVARIANTS))
                .contains("a slot is either skipped or finalized");
    }

    @Test
    void shouldNoticeAFieldThatTheViewLacks() throws Exception {
        Mutant secretive = Mutant.of("quorum.Validator | if (mayEnd(slot) && isOverdue())"
                + " | if (mayEnd(slot) && isOverdue() && (slot < 3 || own.highestSlot() != slot - 1))");

        assertThat(storyOf(SearchScenes.BLOCK_0, secretive, Property.EQUAL_STATES_ACT_ALIKE))
                .contains("Two ways lead to one view");
    }

    private String storyOf(SearchScenes scene, Mutant mutant, Property property)
            throws IOException, ReflectiveOperationException {
        mutant.compile(directory);
        SearchResult result =
                new SearchLoader(directory).search(scene + ", weakened", scene.shortForm, Set.of(property));
        assertThat(result.fault().map(Fault::property)).contains(property);
        return result.fault().orElseThrow().story();
    }
}
