package dev.rensa.wallet.app;

import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;

/** Migrates the database to this version's schema. */
final class Schema {

    private Schema() {}

    /**
     * Migrates it, or leaves it as it was.
     *
     * @param fresh the setting and value that select an empty database
     * @throws IllegalStateException if another version made it and its wallets cannot be carried over
     */
    static void migrate(Flyway flyway, String fresh) {
        try {
            flyway.migrate();
        } catch (FlywayException e) {
            throw new IllegalStateException(
                    "could not migrate the wallet's database; no data was lost. If another version of the "
                            + "wallet created it, keep it and start that version to move the funds, or set " + fresh
                            + " and import the mnemonics there",
                    e);
        }
    }
}
