package dev.rensa.explorer.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.api.ValidatorsView;
import dev.rensa.protocol.api.ValidatorsView.EvidenceView;
import dev.rensa.protocol.api.ValidatorsView.ValidatorView;
import dev.rensa.protocol.api.standstill.StandstillCode;
import dev.rensa.protocol.api.standstill.StandstillView;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommonViewTest {

    private static final String VALIDATOR = "ab".repeat(32);

    @ParameterizedTest
    @CsvSource({"absent,active,active", "unknown,absent,absent", "unknown,unknown,unknown", "unknown,,absent"})
    void shouldNotCallAValidatorAbsentOnlyForLackOfALink(String first, String second, String merged) {
        List<ValidatorView> said = Stream.of(first, second)
                .map(presence -> new ValidatorView("key", false, false, 0, 0, 0, null, null, null, presence))
                .toList();

        assertThat(CommonView.presence(said)).isEqualTo(merged);
    }

    @Test
    void shouldReportAStandstillOnlyIfAllNodesWithTheNewestBlockDo() {
        Map<String, ValidatorsView> nodes = new LinkedHashMap<>();
        nodes.put("ahead", view(0, 9, "stuck"));
        nodes.put("cut off", view(0, 5, "lonely"));
        assertThat(common(nodes).isStandstill()).isTrue();
        assertThat(common(nodes).troubles())
                .extracting(CommonView.Trouble::problem)
                .containsExactly("stuck", "lonely");

        nodes.put("fine", view(0, 9, null));

        assertThat(common(nodes).isStandstill()).isFalse();
        assertThat(common(nodes).troubles()).hasSize(2);
    }

    @Test
    void shouldCountTheEvidenceOfEveryNodeOnce() {
        EvidenceView evidence = new EvidenceView(VALIDATOR, 3, List.of());
        Map<String, ValidatorsView> nodes = new LinkedHashMap<>();
        nodes.put("one", view(0, 9, null));
        nodes.put("two", view(0, 5, null, evidence));
        nodes.put("three", view(0, 9, null, evidence));

        List<CommonView.Accusation> accusations = common(nodes).accusations();

        assertThat(accusations).hasSize(1);
        assertThat(accusations.getFirst().nodes()).containsExactly("two", "three");
    }

    @Test
    void shouldIgnoreWhatNodesSayAboutAnotherSetOfValidators() {
        Map<String, ValidatorsView> nodes = new LinkedHashMap<>();
        nodes.put("new", view(1, 9, null));
        nodes.put("old", view(0, 8, null));

        assertThat(common(nodes).newest().epoch()).isEqualTo(1);
        assertThat(common(nodes).about(VALIDATOR)).hasSize(1);
        assertThat(CommonView.of(Map.of())).isEmpty();
    }

    @Test
    void shouldNameTheCauseFirstAlthoughAFollowerHasNoticedNothing() {
        Map<String, ValidatorsView> nodes = new LinkedHashMap<>();
        nodes.put("follower", view(0, 9, null));
        nodes.put("healthy", validator(StandstillCode.VALIDATORS_NOT_VOTING));
        nodes.put("emptied", validator(StandstillCode.VOTES_LOST));

        assertThat(common(nodes).isStandstill()).isTrue();
        assertThat(common(nodes).troubles()).map(CommonView.Trouble::nodeKey).containsExactly("emptied", "healthy");
    }

    private static ValidatorsView validator(StandstillCode code) {
        List<ValidatorView> self = List.of(new ValidatorView(VALIDATOR, true, true, 1, 0, 1, null, null, null, null));
        return new ValidatorsView(
                0, null, 1, 0, 10, 9, 100, "stuck", self, List.of(), null, StandstillView.of(code, "stuck"));
    }

    private static CommonView common(Map<String, ValidatorsView> nodes) {
        return CommonView.of(nodes).orElseThrow();
    }

    private static ValidatorsView view(
            long epoch, long finalHeight, @Nullable String problem, EvidenceView... evidence) {
        return new ValidatorsView(
                epoch,
                null,
                1,
                0,
                finalHeight + 1,
                finalHeight,
                100,
                problem,
                List.of(new ValidatorView(VALIDATOR, false, true, 1, 0, 1, null, null, null, null)),
                List.of(evidence),
                null,
                null);
    }
}
