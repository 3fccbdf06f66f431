package dev.rensa.network.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which networks of {@code ./rensa up} have the lab. */
class LabDefaultTest {
    @TempDir
    Path home;

    @ParameterizedTest
    @CsvSource({
        "'', true",
        "--quorum 4, true",
        "--no-lab, false",
        "--genesis own.json, false",
        "--lab --genesis own.json, true"
    })
    void shouldEnableTheLabOfTestNetworksAndRememberTheChoice(String options, boolean lab) throws IOException {
        String lines = "settings_load; settings_parse %s; settings_save; settings_load; settings_parse; settings_lab"
                .formatted(options);

        assertThat(ScriptParts.run(home, "console settings genesis", lines).output())
                .isEqualTo(String.valueOf(lab));
    }
}
