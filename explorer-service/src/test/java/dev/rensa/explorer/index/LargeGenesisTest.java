package dev.rensa.explorer.index;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Allocation;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.money.Amount;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LargeGenesisTest {

    @Test
    void shouldReadTheSameGenesisAgainWithoutKeepingItsAccountsInTheCursor(@TempDir Path directory)
            throws SQLException {
        Genesis genesis = DevelopmentGenesis.get()
                .withAllocations(IntStream.rangeClosed(1, 10_001)
                        .mapToObj(i -> new Allocation(PublicKey.fromHex("%064x".formatted(i)), Amount.ofMon(i)))
                        .toList());
        TestDatabase database = TestDatabase.sqlite(directory.resolve("index.db"));

        database.store().begin(genesis, true);

        assertThat(database.queries().cursor().orElseThrow().genesis().networkHash())
                .isEqualTo(genesis.networkHash());
        assertThat(database.dump().contains("rns1p")).as("a row has addresses").isFalse();
    }
}
