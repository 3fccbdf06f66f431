package dev.rensa.service.trace;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TraceIdsTest {

    private static final String ID = "4bf92f3577b34da6a3ce929d0e0e4736";
    private static final String PARENT = "-00f067aa0ba902b7";

    @ParameterizedTest
    @ValueSource(strings = {"00-" + ID + PARENT + "-01", "00-" + ID + PARENT + "-00", "cc-" + ID + PARENT + "-09-more"})
    void shouldReadTheIdOfThisAndOfLaterVersions(String header) {
        assertThat(TraceIds.parse(header)).contains(ID);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                ID,
                "ff-" + ID + PARENT + "-01",
                "00-" + ID + PARENT + "-01-more",
                "cc-" + ID + PARENT + "-01more",
                "00-" + ID + "0" + PARENT + "-01",
                "00-" + ID + "-0000000000000000-01",
                "00-00000000000000000000000000000000" + PARENT + "-01",
                "00-4BF92F3577B34DA6A3CE929D0E0E4736" + PARENT + "-01"
            })
    void shouldIgnoreAnInvalidHeader(String header) {
        assertThat(TraceIds.parse(header)).isEmpty();
    }

    @Test
    void shouldPassAnIdOnWithANewParentForEachCall() {
        String id = TraceIds.random();

        assertThat(TraceIds.parse(TraceIds.traceparent(id))).contains(id);
        assertThat(TraceIds.traceparent(id)).isNotEqualTo(TraceIds.traceparent(id));
    }
}
