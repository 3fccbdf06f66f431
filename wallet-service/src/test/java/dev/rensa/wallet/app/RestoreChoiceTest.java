package dev.rensa.wallet.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A restore of a folder must not pass over a backup that may be newer. */
class RestoreChoiceTest {

    private static final String SCHEDULED = "wallet-20270101T000500.000Z.backup";

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "wallet-20270102T000000.000Z.download.backup, RENSAWB1, true",
        "before-upgrade.backup,                       '',       true",
        "wallet.backup (1),                           RENSAWB1, true",
        "wallet-20270102T000000.000Z.unlisted.backup, RENSAWB1, false",
        "wallet.part,                                 RENSAWB1, false",
        "._wallet.backup,                             '',       false",
        "notes.txt,                                   hello,    false"
    })
    void shouldRefuseAFolderWithAnotherBackup(String name, String content, boolean isRefused) throws IOException {
        Files.writeString(folder.resolve(SCHEDULED), "RENSAWB1");
        Path other = Files.writeString(folder.resolve(name), content);

        Optional<String> refusal = ambiguity("restore", folder);

        assertThat(refusal.isPresent()).isEqualTo(isRefused);
        refusal.ifPresent(text -> assertThat(text).contains(name, SCHEDULED, "--file"));
        assertThat(ambiguity("restore", other)).isEmpty();
        assertThat(ambiguity("backup", folder)).isEmpty();
    }

    private static Optional<String> ambiguity(String command, Path place) throws IOException {
        return WalletCommand.of(List.of(command, place.toString(), "--passphrase-file", "p"))
                .ambiguity();
    }
}
