package dev.rensa.wallet.key;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.store.JdbcVaultStore;
import dev.rensa.wallet.store.JdbcWalletStore;
import dev.rensa.wallet.store.WalletDatabase;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SigningKeysTest {

    private static final SecureRandom RANDOM = new SecureRandom();

    private WalletDatabase database;
    private Vault vault;
    private Account hanako;
    private Account taro;

    @BeforeEach
    void createWallets(@TempDir Path directory) {
        Path secret = directory.resolve("secret");
        MasterSecret.generate(secret, RANDOM);
        database = TestDatabase.sqlite(directory).open();
        vault = Vault.open(
                new JdbcVaultStore(database), Optional.of(MasterSecret.ofFile(secret)), RANDOM, Clock.systemUTC());
        hanako = TestWallets.create(restarted(), "hanako").wallet().accounts().getFirst();
        taro = TestWallets.create(restarted(), "taro").wallet().accounts().getFirst();
    }

    @Test
    void shouldSignForANewWalletWithoutDerivingItsKey() {
        preventDeriving();

        assertSigns(hanako);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DELETE FROM account_key",
                "UPDATE account_key SET sealed = 'damaged'",
                "UPDATE account_key SET sealed = (SELECT MIN(sealed) FROM account_key)"
            })
    void shouldDeriveAnUnusableKeyOnce(String damage) {
        database.update(damage);
        List<Account> both = List.of(hanako, taro);

        both.forEach(this::assertSigns);
        both.forEach(restarted()::prepareKey);

        preventDeriving();
        both.forEach(this::assertSigns);
    }

    @Test
    void shouldKeepAKeyInMemoryThatCannotBeStored() {
        database.update("DELETE FROM account_key");
        database.update("CREATE TRIGGER no_room BEFORE INSERT ON account_key BEGIN SELECT RAISE(ABORT, 'full'); END");
        Wallets wallets = restarted();

        wallets.prepareKey(hanako);

        assertThat(wallets.cachedKeys()).isOne();
    }

    @Test
    void shouldNotOpenAStoredKeyForAnotherWallet() {
        assertThatThrownBy(() -> restarted().signingKey(taro.wallet(), 0, hanako.key()))
                .hasMessageContaining("does not belong to its account");
    }

    @Test
    void shouldNotOpenAStoredKeyWhileTheVaultIsLocked() {
        vault.lock();

        assertThatThrownBy(() -> assertSigns(hanako)).isInstanceOf(VaultLockedException.class);
    }

    private void preventDeriving() {
        database.update("UPDATE wallet_secret SET sealed = 'unreadable'");
    }

    private void assertSigns(Account account) {
        assertThat(restarted().signingKey(account.wallet(), 0, account.key()).publicKey())
                .isEqualTo(account.key());
    }

    private Wallets restarted() {
        return new Wallets(new JdbcWalletStore(database), vault, Clock.systemUTC());
    }
}
