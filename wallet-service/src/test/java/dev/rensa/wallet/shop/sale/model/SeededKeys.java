package dev.rensa.wallet.shop.sale.model;

import dev.rensa.protocol.mnemonic.Mnemonic;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.MasterSecret;
import dev.rensa.wallet.key.TestWallets;
import dev.rensa.wallet.key.Vault;
import dev.rensa.wallet.store.JdbcVaultStore;
import dev.rensa.wallet.store.WalletDatabase;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.Optional;

/** Makes all keys of a seed the same in each play. They decide the order of the transactions in a block. */
final class SeededKeys {

    private final Path directory;
    private final SecureRandom random;

    SeededKeys(long seed, Path directory) {
        this.directory = directory;
        try {
            // This generator uses no other entropy if it gets a seed before its first use.
            random = SecureRandom.getInstance("SHA1PRNG");
            random.setSeed(Long.toString(seed).getBytes(StandardCharsets.UTF_8));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Where the master secret is. */
    Path directory() {
        return directory;
    }

    /** Does nothing if the database has one. The keys of customers follow from the vault's. */
    void createVault(WalletDatabase database) {
        try {
            Path secret = Files.writeString(directory.resolve("secret"), "5e".repeat(16));
            Vault.open(
                    new JdbcVaultStore(database), Optional.of(MasterSecret.ofFile(secret)), random, Clock.systemUTC());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    TestWallets.Created createWallet(WalletBench bench, String label) {
        return TestWallets.create(bench.wallets(), label, Mnemonic.generate(random, 12), "");
    }
}
