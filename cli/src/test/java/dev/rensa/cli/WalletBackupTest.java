package dev.rensa.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.cli.local.DurableFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code wallet backup} and {@code wallet restore} with a wallet that has a URL. */
class WalletBackupTest {

    private static final String PASSPHRASE = "a \"quoted\" 合言葉 ";

    @TempDir
    Path folder;

    @AutoClose
    private final ScriptedWallet wallet;

    WalletBackupTest() throws IOException {
        wallet = new ScriptedWallet().on("GET /status", "{}");
    }

    @Test
    void shouldSaveAFileThatOnlyItsOwnerCanRead() throws IOException {
        wallet.onDownload("POST /backup", "application/octet-stream", "sealed", 6);

        CliRun run = run("backup " + folder);

        assertThat(run.status()).as(run.err()).isZero();
        Path file = DurableFiles.list(folder, "*.backup").getFirst();
        assertThat(file).hasContent("sealed");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(wallet.sent.getFirst().body().text("passphrase")).isEqualTo(PASSPHRASE);
        assertThat(wallet.sent.getFirst().apiKey()).isEqualTo("secret");
    }

    @ParameterizedTest
    @CsvSource({"application/octet-stream, half, 8", "text/html, login, 5"})
    void shouldKeepNothingOfAnAnswerThatIsNoWholeBackup(String type, String content, int length) {
        wallet.onDownload("POST /backup", type, content, length);

        assertThat(run("backup " + folder).status()).isEqualTo(3);
        assertThat(folder).isEmptyDirectory();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        200 | {"wallets":1,"transfers":2,"warning":"check"} | 0
        403 | {"code":"wrong-passphrase"}                   | 1
        504 | Gateway Timeout                               | 4
        """)
    void shouldUploadTheFileAndTellARefusalFromALostAnswer(int status, String answer, int exit) throws IOException {
        AtomicReference<String> form = new AtomicReference<>();
        wallet.on("POST /restore", status, answer)
                .after("POST /restore", body -> form.set(new String(body, StandardCharsets.UTF_8)));

        CliRun run = run("restore " + Files.writeString(folder.resolve("file"), "sealed"));

        assertThat(run.status()).as(run.err()).isEqualTo(exit);
        assertThat(form.get()).contains("\r\n\r\nsealed\r\n--", "\r\n\r\n" + PASSPHRASE + "\r\n--");
    }

    private CliRun run(String command) {
        return CliRun.of(
                "wallet " + command + " --passphrase-file -",
                Map.of("RENSA_WALLET_URL", wallet.url(), "RENSA_API_KEY", "secret\n"),
                PASSPHRASE + "\n",
                OutputStream.nullOutputStream());
    }
}
