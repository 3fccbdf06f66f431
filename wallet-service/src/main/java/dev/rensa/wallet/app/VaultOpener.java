package dev.rensa.wallet.app;

import dev.rensa.service.secret.GitIgnore;
import dev.rensa.service.secret.LiteralSecrets;
import dev.rensa.wallet.access.AuditLog;
import dev.rensa.wallet.key.MasterSecret;
import dev.rensa.wallet.key.Vault;
import dev.rensa.wallet.key.VaultException;
import dev.rensa.wallet.key.VaultRecord;
import dev.rensa.wallet.key.VaultStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.Optional;
import org.eclipse.microprofile.config.Config;
import org.jboss.logging.Logger;

/** Finds the master secret in the settings or the data directory, and opens the vault with it. */
final class VaultOpener {

    private static final String GENERATED_SECRET = "master.secret";
    private static final Logger LOG = Logger.getLogger(VaultOpener.class);

    private final Config settings;
    private final WalletConfig config;
    private final VaultStore store;
    private final AuditLog audit;
    private final SecureRandom random;
    private final Clock clock;
    private final Path generated;

    VaultOpener(
            Config settings, WalletConfig config, VaultStore store, AuditLog audit, SecureRandom random, Clock clock) {
        this.settings = settings;
        this.config = config;
        this.store = store;
        this.audit = audit;
        this.random = random;
        this.clock = clock;
        this.generated = config.dataDir().toAbsolutePath().resolve(GENERATED_SECRET);
    }

    /**
     * Seals the vault with the master secret's file if only the file beside it, which ends with {@code .former}, opens
     * it. Both secrets are present until this is done, so a crash at any time leaves a vault that opens. A replica that
     * does not see the new files yet changes nothing.
     */
    void replaceMasterSecret() {
        Path file = config.masterSecretFile().orElse(generated);
        Path former = file.resolveSibling(file.getFileName() + ".former");
        if (config.passphrase().isPresent()
                || !Files.exists(former)
                || store.load().isEmpty()) {
            return;
        }
        try {
            MasterSecret next = MasterSecret.ofFile(file);
            Vault vault = Vault.open(store, Optional.empty(), random, clock);
            if (!vault.opensWith(next)) {
                Vault.Resealed resealed = vault.reseal(Optional.of(MasterSecret.ofFile(former)), next);
                audit.apply("wallet", "master-secret-replaced", "", () -> vault.install(resealed));
            }
        } catch (VaultException e) {
            LOG.warnf("The secret in %s cannot replace the one in %s: %s", file, former, e.getMessage());
        }
    }

    /**
     * Opens the vault, and creates it on first start. A released version read dollar signs in the passphrase as
     * expressions, and a vault that it sealed opens with the result. It is not sealed again, because an expression may
     * have been the secret part.
     */
    Vault open() {
        replaceMasterSecret();
        Optional<MasterSecret> secret = masterSecret(store.load());
        try {
            return Vault.open(store, secret, random, clock);
        } catch (VaultException e) {
            Optional<String> expanded = LiteralSecrets.expanded(settings, "rensa.wallet.passphrase");
            if (expanded.equals(config.passphrase()) || (expanded.isEmpty() && !Files.exists(generated))) {
                throw e;
            }
            // An expression without a value counted as no passphrase.
            MasterSecret former =
                    expanded.map(MasterSecret::ofPassphrase).orElseGet(() -> MasterSecret.ofFile(generated));
            Vault vault = Vault.open(store, Optional.of(former), random, clock);
            LOG.warn(
                    "the vault is not sealed with rensa.wallet.passphrase as it is written, because an earlier version "
                            + "changed its dollar signs. Keep the setting until you have sent the passphrase to "
                            + "POST /vault/passphrase");
            return vault;
        }
    }

    /**
     * Returns the configured secret, or the one in the data directory. Returns none if the vault needs a passphrase
     * that is not configured.
     */
    private Optional<MasterSecret> masterSecret(Optional<VaultRecord> vault) {
        if (config.passphrase().isPresent() && config.masterSecretFile().isPresent()) {
            throw new VaultException(
                    "both rensa.wallet.passphrase and rensa.wallet.master-secret-file are set: choose one");
        }
        if (config.passphrase().isPresent()) {
            int length = config.passphrase().get().length();
            if (length < Vault.MIN_PASSPHRASE_LENGTH || length > Vault.MAX_PASSPHRASE_LENGTH) {
                throw new VaultException("rensa.wallet.passphrase must have " + Vault.MIN_PASSPHRASE_LENGTH + " to "
                        + Vault.MAX_PASSPHRASE_LENGTH + " characters");
            }
            return Optional.of(MasterSecret.ofPassphrase(config.passphrase().get()));
        }
        if (config.masterSecretFile().isPresent()) {
            return Optional.of(MasterSecret.ofFile(config.masterSecretFile().get()));
        }
        if (vault.filter(known -> known.source().equals(MasterSecret.Passphrase.SOURCE))
                .isPresent()) {
            LOG.warn("the wallet starts locked: transfers wait until an administrator sends the passphrase "
                    + "to POST /vault/unlock");
            return Optional.empty();
        }
        if (!Files.exists(generated) && vault.isPresent()) {
            throw new VaultException("the wallets are encrypted with a master secret, but " + generated
                    + " is missing: put it back, or set rensa.wallet.master-secret-file");
        }
        if (!Files.exists(generated)) {
            MasterSecret.generate(generated, random);
            LOG.warnf(
                    "no master secret is configured: generated one in %s, readable only by its owner. Back"
                            + " it up separately from the database: the wallets cannot be decrypted without it. For "
                            + "production, set rensa.wallet.master-secret-file or rensa.wallet.passphrase",
                    generated);
        }
        // The secret may be older than the repository around it.
        GitIgnore.addInRepository(config.dataDir(), GENERATED_SECRET + "*");
        return Optional.of(MasterSecret.ofFile(generated));
    }
}
