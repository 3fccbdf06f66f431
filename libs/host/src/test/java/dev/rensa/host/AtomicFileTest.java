package dev.rensa.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AtomicFileTest {

    @TempDir
    Path folder;

    private Path file;

    @BeforeEach
    void writeTheFormerContent() throws IOException {
        file = Files.writeString(folder.resolve("list"), "the former content");
    }

    @Test
    void shouldKeepTheFileAndLeaveNoDraftWithoutACommit() throws IOException {
        try (AtomicFile next = new AtomicFile(file);
                OutputStream out = next.open()) {
            out.write('x');
        }

        assertThat(file).hasContent("the former content");
        assertThat(folder.toFile().list()).containsExactly("list");
    }

    @Test
    void shouldReplaceTheContentAndKeepThePermissionsOnRequest() throws IOException {
        var permissions = PosixFilePermissions.fromString("rw-rw----");
        Files.setPosixFilePermissions(file, permissions);

        try (AtomicFile next = new AtomicFile(file)) {
            next.keepPermissions();
            try (OutputStream out = next.open()) {
                out.write('x');
            }
            next.commit();
        }

        assertThat(file).hasContent("x");
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(permissions);
    }

    @Test
    void shouldNotWriteASecretIntoTheDraftOfAnInterruptedWrite() throws IOException {
        Files.writeString(folder.resolve("list.new"), "readable for all");

        AtomicFile.writeSecret(file, new byte[] {'x'});

        assertThat(file).hasContent("x");
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }
}
