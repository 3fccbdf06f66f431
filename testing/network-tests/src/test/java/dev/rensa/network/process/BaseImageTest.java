package dev.rensa.network.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The base of {@code --own-base}, with a stand-in for ldconfig that lies in {@code /sbin}. */
class BaseImageTest {

    @Test
    void shouldFindLdconfigWithoutRootAndNameAMissingLibrary(@TempDir Path home) throws IOException {
        var outcome = ScriptParts.run(home, "console base-image", """
                uname() { echo Linux; }
                ldd() { :; }
                ldconfig() { [[ $PATH == */sbin* ]] && echo ' libstdc++.so.6 (libc6) => /lib/libstdc++.so.6'; }
                PATH=/usr/bin:/bin base_image_make
                """);

        assertThat(outcome.output()).contains("does not find libgcc_s");
        assertThat(outcome.succeeded()).isFalse();
    }
}
