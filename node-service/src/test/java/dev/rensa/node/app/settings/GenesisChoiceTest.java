package dev.rensa.node.app.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.protocol.genesis.Genesis;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GenesisChoiceTest {

    @Test
    void shouldTakeOnlyTheGenesisWithTheConfiguredHash() {
        String hash = DevelopmentGenesis.get().networkHash().toHex();

        assertThat(choose("rensa.network-hash", hash)).isEqualTo(DevelopmentGenesis.get());
        assertThatThrownBy(() -> choose("rensa.network-hash", "ab".repeat(32)))
                .isInstanceOf(CannotStartException.class)
                .hasMessageContaining("describes the network " + hash);
    }

    @Test
    void shouldLookForPartsInAFolder(@TempDir Path folder) {
        assertThatThrownBy(() -> choose("rensa.genesis-file", folder.toString()))
                .isInstanceOf(CannotStartException.class)
                .hasMessageContaining("genesis.json.gz.0");
    }

    private static Genesis choose(String setting, String value) {
        return GenesisChoice.of(new SmallRyeConfigBuilder()
                .withMapping(NodeConfig.class)
                .withSources(new PropertiesConfigSource(Map.of(setting, value), "test", 100))
                .addDiscoveredConverters()
                .build()
                .getConfigMapping(NodeConfig.class));
    }
}
