package dev.rensa.explorer.web;

import static dev.rensa.explorer.web.LyingValidators.Outcome;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.explorer.api.view.LabInfo;
import dev.rensa.explorer.api.view.LabInfo.LabNodeInfo;
import dev.rensa.explorer.api.view.NodeRef;
import dev.rensa.explorer.api.view.ValidatorsInfo;
import dev.rensa.explorer.api.view.ValidatorsInfo.ValidatorInfo;
import dev.rensa.protocol.api.MiningView;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LyingValidatorsTest {

    /** Of four validators one may lie, or be silent. */
    @ParameterizedTest
    @CsvSource({
        "honest honest honest honest, HONEST",
        "honest silent honest honest, HARMLESS_SILENCE",
        "honest silent silent honest, STANDSTILL",
        "honest honest two-faced honest, HARMLESS_LIES",
        "silent honest two-faced honest, HARMLESS_LIES",
        "silent silent two-faced honest, STANDSTILL",
        "honest two-faced two-faced honest, UNSAFE"
    })
    void shouldTellWhatBehaviourLeadsTo(String behaviours, Outcome outcome) {
        List<String> each = Arrays.asList(behaviours.split(" "));

        assertThat(LyingValidators.of(network(each.size()), lab(each)).outcome())
                .isEqualTo(outcome);
    }

    private static ValidatorsInfo network(int count) {
        return new ValidatorsInfo(
                0,
                3,
                1,
                1,
                1,
                1,
                false,
                List.of(),
                IntStream.range(0, count)
                        .mapToObj(i -> new ValidatorInfo(
                                new NodeRef("key " + i, null, false), 1, 1, 0, 0, 0, null, "connected"))
                        .toList(),
                List.of(),
                null);
    }

    private static LabInfo lab(List<String> behaviours) {
        MiningView idle = new MiningView("manual", false, 0, 0, "", 0);
        return new LabInfo(
                true,
                IntStream.range(0, behaviours.size())
                        .mapToObj(i -> new LabNodeInfo("key " + i, "", 1, "", true, idle, List.of(), behaviours.get(i)))
                        .toList());
    }
}
