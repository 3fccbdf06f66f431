package dev.rensa.network.process;

import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.api.io.TempDir;
import java.nio.file.Path;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import static org.assertj.core.api.Assertions.assertThat;

/** Which networks of {@code ./rensa up} have the lab. */
class LabDefaultTest {
@TempDir
Path home;

@ParameterizedTest
@CsvSource({"'', true", "--quorum 4, true", "--no-lab, false", "--genesis own.json, false", "--lab --genesis own.json, true"})
void shouldEnableTheLabOfTestNetworksAndRememberTheChoice(String options, boolean lab) throws IOException {
String lines = "settings_load; settings_parse %s; settings_save; settings_load; settings_parse; settings_lab";

assertThat(ScriptParts.run(home, "console settings genesis", lines.formatted(options)).output()).isEqualTo(String.valueOf(lab));
}
}
