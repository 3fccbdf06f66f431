package dev.rensa.wallet.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WalletCommandTest {

    @Test
    void shouldKeepAllBackupsUnlessToldOtherwise() {
        assertThat(parse("backup b --passphrase-file p"))
                .isEqualTo(new WalletCommand(false, Path.of("b"), Path.of("p"), Integer.MAX_VALUE));
        assertThat(parse("backup --keep=3 b --passphrase-file p").keep()).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({
        "bakup b --passphrase-file p, no command",
        "backup --passphrase-file p, FOLDER",
        "backup b, Missing required option",
        "backup b --passphrase-file, Missing required parameter",
        "backup b --passphrase-file p --keep 0, from 1",
        "backup b --passphrase-file p --keep 9 --keep 1, only once",
        "restore b --passphrase-file p --keep 1, Unknown option"
    })
    void shouldRefuseWrongArguments(String line, String cause) {
        assertThatIllegalArgumentException().isThrownBy(() -> parse(line)).withMessageContaining(cause);
    }

    private static WalletCommand parse(String line) {
        return WalletCommand.of(List.of(line.split(" ")));
    }
}
