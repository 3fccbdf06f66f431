package dev.rensa.node.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.app.settings.CannotStartException;
import dev.rensa.node.chain.storage.StorageException;
import dev.rensa.protocol.api.standstill.StandstillCode;
import dev.rensa.protocol.api.standstill.StandstillView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.rocksdb.RocksDBException;

class StandstillReportingTest {

    private static final StandstillView MISSING = StandstillView.of(StandstillCode.VALIDATORS_MISSING, "Start them.");
    private static final StandstillView FIRST =
            new StandstillView("first-start", "Confirm it.", StandstillView.RESUME, null);

    @Test
    void shouldLogEachCodeOnceAndTheEnd() {
        List<String> lines = new ArrayList<>();
        StandstillLog log = new StandstillLog(lines::add, lines::add);

        Stream.of(null, MISSING, MISSING, FIRST, FIRST, null, null).forEach(it -> log.check(Optional.ofNullable(it)));

        assertThat(lines)
                .containsExactly(
                        "Standstill (validators-missing): Start them.",
                        "Standstill (first-start): Confirm it. Command: rensa validators resume",
                        "The standstill (first-start) has ended");
    }

    @Test
    void shouldGiveAFailedStartACodeOnlyIfTheDiskTakesNoWrite() {
        assertThat(failedStart(new RocksDBException("While appending to file: No space left on device")))
                .isEqualTo("Standstill (cannot-write): It cannot be opened.");
        assertThat(failedStart(new IOException("Read-only file system"))).contains("cannot-write");
        assertThat(failedStart(new IOException("Not a directory"))).isEqualTo("It cannot be opened.");
    }

    private static String failedStart(Exception cause) {
        return StandstillLog.ofFailedStart(
                new CannotStartException("It cannot be opened.", new StorageException("it failed", cause)));
    }

    @Test
    void shouldBlameACertificateOnlyForMissingLinksAfterItsExpiry() {
        Instant end = Instant.parse("2027-01-31T00:00:00Z");
        PeerCertificate certificate = new PeerCertificate("rensa.peer.tls.certificate", Path.of("peer.pem"), end);

        assertThat(certificate.explain(MISSING, end.plusSeconds(1)).code()).isEqualTo("certificate-expired");
        assertThat(certificate.explain(MISSING, end.minusSeconds(1))).isEqualTo(MISSING);
        assertThat(certificate.explain(FIRST, end.plusSeconds(1))).isEqualTo(FIRST);
    }

    @Test
    void shouldHaveEveryCodeInTheManualAndInTheExplorer() throws IOException {
        String manual = Files.readString(Path.of("../docs/operate/standstills.md"));
        String page = Files.readString(Path.of("../explorer-service/src/main/resources/templates/tags/cause.html"));

        for (StandstillCode code : StandstillCode.values()) {
            assertThat(manual).contains("| `" + code.code() + "` |");
            assertThat(page).contains("'" + code.code() + "'");
        }
    }
}
