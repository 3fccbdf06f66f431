package dev.rensa.node.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.node.chain.Chain;
import dev.rensa.node.chain.InMemoryStorage;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuorumStartTest {
    private final Chain mined = Chain.open(DevelopmentGenesis.get(), new InMemoryStorage(), 10);

    @Test
    void shouldCountTheMarkOfAFirstStartOnce(@TempDir Path directory) throws IOException {
        Files.createFile(directory.resolve(QuorumStart.FIRST_START_FILE));

        assertThat(QuorumStart.takeFirstStartMark(directory)).isTrue();
        assertThat(QuorumStart.takeFirstStartMark(directory)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"'', height and hash", "0:, another block at height 0", "5:, only for quorum networks"})
    void shouldRefuseATrustedBlockThatCannotApply(String height, String message) {
        assertThatThrownBy(() -> QuorumStart.trust(height + "ab".repeat(32), Optional.empty(), mined))
                .isInstanceOf(CannotStartException.class)
                .hasMessageContaining(message);
    }
}
