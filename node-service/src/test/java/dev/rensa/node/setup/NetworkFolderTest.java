package dev.rensa.node.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Allocation;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.money.Amount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NetworkFolderTest {
    private static final Pattern PART = Pattern.compile("  (genesis\\S+): \"([^\"]+)\"");

    @TempDir
    private Path directory;

    @Test
    void shouldCutALargeGenesisIntoConfigMapsThatANodeJoinsAgain(@TempDir Path mounted) throws IOException {
        Genesis genesis = withAccounts(30_000);

        List<String> said = new NetworkFolder(directory, false)
                .write(
                        genesis,
                        Optional.of(new InstallationSecrets(1, new SecureRandom())),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty());

        assertThat(said.getLast()).contains("kubectl create -f " + directory.resolve("genesis-parts.yaml"));
        assertThat(Files.readString(directory.resolve("values.yaml")))
                .contains("parts: 2", genesis.networkHash().toHex())
                .doesNotContain("document");
        for (MatchResult part : PART.matcher(Files.readString(directory.resolve("genesis-parts.yaml")))
                .results()
                .toList()) {
            byte[] content = Base64.getDecoder().decode(part.group(2));
            assertThat(content.length).isLessThan(1 << 20);
            Files.write(mounted.resolve(part.group(1)), content);
        }
        assertThat(GenesisDocument.parse(GenesisParts.join(mounted)).networkHash())
                .isEqualTo(genesis.networkHash());

        Files.delete(mounted.resolve("genesis.json.gz.1"));
        assertThatThrownBy(() -> GenesisParts.join(mounted)).hasMessageContaining("genesis.json.gz.1 is missing");
    }

    private static Genesis withAccounts(int count) {
        Random random = new Random(1);
        return DevelopmentGenesis.get()
                .withAllocations(
                        Stream.generate(() -> account(random)).limit(count).toList());
    }

    private static Allocation account(Random random) {
        byte[] key = new byte[PublicKey.LENGTH];
        random.nextBytes(key);
        return new Allocation(PublicKey.of(key), Amount.ofMon(1_000));
    }
}
