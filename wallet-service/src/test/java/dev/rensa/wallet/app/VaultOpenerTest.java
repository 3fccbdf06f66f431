package dev.rensa.wallet.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.key.MasterSecret;
import dev.rensa.wallet.key.Vault;
import dev.rensa.wallet.key.VaultException;
import dev.rensa.wallet.key.VaultStore;
import dev.rensa.wallet.store.JdbcVaultStore;
import io.quarkus.runtime.configuration.DurationConverter;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Passphrases with dollar signs, which a released version read as expressions. */
class VaultOpenerTest {

    private final SecureRandom random = new SecureRandom();

    @TempDir
    Path directory;

    private VaultStore store;

    @BeforeEach
    void makeADatabase() {
        store = new JdbcVaultStore(TestDatabase.sqlite(directory).open());
    }

    @Test
    void shouldSealANewVaultWithThePassphraseAsItIsWritten() {
        byte[] key = start("more $$$ for the shop").copyDataKey();

        assertThat(keyOf(MasterSecret.ofPassphrase("more $$$ for the shop"))).isEqualTo(key);
    }

    @Test
    void shouldOpenAVaultThatWasSealedWithFewerDollarSigns() {
        byte[] key = keyOf(MasterSecret.ofPassphrase("more $$ for the shop"));

        assertThat(start("more $$$ for the shop").copyDataKey()).isEqualTo(key);
    }

    @Test
    void shouldOpenAVaultThatWasSealedWithAGeneratedSecretInstead() {
        byte[] key = start("").copyDataKey();

        assertThat(start("the shop ${has} no such setting").copyDataKey()).isEqualTo(key);
        assertThatThrownBy(() -> start("any other passphrase")).isInstanceOf(VaultException.class);
    }

    private byte[] keyOf(MasterSecret secret) {
        return Vault.open(store, secret, random).copyDataKey();
    }

    private Vault start(String passphrase) {
        SmallRyeConfig settings = new SmallRyeConfigBuilder()
                .addDefaultInterceptors()
                .addDiscoveredInterceptors()
                .withConverter(Duration.class, 100, new DurationConverter())
                .withMapping(WalletConfig.class)
                .withDefaultValue("rensa.wallet.passphrase", passphrase)
                .build();
        return new VaultOpener(directory)
                .open(settings, settings.getConfigMapping(WalletConfig.class), store, random, Clock.systemUTC());
    }
}
