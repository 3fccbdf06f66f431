package dev.rensa.wallet.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.wallet.access.AuditEntry;
import dev.rensa.wallet.access.AuditLog;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.key.MasterSecret;
import dev.rensa.wallet.key.Vault;
import dev.rensa.wallet.key.VaultException;
import dev.rensa.wallet.key.VaultStore;
import dev.rensa.wallet.store.JdbcAuditStore;
import dev.rensa.wallet.store.JdbcVaultStore;
import dev.rensa.wallet.store.WalletDatabase;
import io.quarkus.runtime.configuration.DurationConverter;
import io.quarkus.runtime.configuration.MemorySize;
import io.quarkus.runtime.configuration.MemorySizeConverter;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replaced master secret, and passphrases with dollar signs, which a released version read as expressions. */
class VaultOpenerTest {

    private final SecureRandom random = new SecureRandom();

    @TempDir
    Path directory;

    private VaultStore store;
    private AuditLog audit;

    @BeforeEach
    void makeADatabase() {
        WalletDatabase database = TestDatabase.sqlite(directory).open();
        store = new JdbcVaultStore(database);
        audit = new AuditLog(new JdbcAuditStore(database), random, Clock.systemUTC());
    }

    @ParameterizedTest(name = "while it runs: {0}")
    @ValueSource(booleans = {true, false})
    void shouldReplaceTheMasterSecretOnce(boolean running) throws IOException {
        byte[] key = start("").copyDataKey();
        Path file = directory.resolve("master.secret");
        Path former = Files.move(file, directory.resolve("master.secret.former"));
        Files.writeString(file, "too short");
        opener("").replaceMasterSecret();
        assertThat(keyOf(MasterSecret.ofFile(former))).isEqualTo(key);
        Files.writeString(file, "the next secret, which has enough bytes");

        if (running) {
            opener("").replaceMasterSecret();
        } else {
            start("");
        }

        assertThatThrownBy(() -> keyOf(MasterSecret.ofFile(former))).isInstanceOf(VaultException.class);
        assertThat(start("").copyDataKey()).isEqualTo(key);
        assertThat(audit.list(null, 9)).map(AuditEntry::action).containsExactly("master-secret-replaced");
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
        return Vault.open(store, Optional.of(secret), random, Clock.systemUTC()).copyDataKey();
    }

    private Vault start(String passphrase) {
        return opener(passphrase).open();
    }

    private VaultOpener opener(String passphrase) {
        SmallRyeConfig settings = new SmallRyeConfigBuilder()
                .addDefaultInterceptors()
                .addDiscoveredInterceptors()
                .withConverter(Duration.class, 100, new DurationConverter())
                .withConverter(MemorySize.class, 100, new MemorySizeConverter())
                .withMapping(WalletConfig.class)
                .withDefaultValue("rensa.wallet.passphrase", passphrase)
                .withDefaultValue("rensa.wallet.data-dir", directory.toString())
                .build();
        return new VaultOpener(
                settings, settings.getConfigMapping(WalletConfig.class), store, audit, random, Clock.systemUTC());
    }
}
