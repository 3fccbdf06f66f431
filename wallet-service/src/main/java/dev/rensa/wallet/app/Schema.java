package dev.rensa.wallet.app;

import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.exception.FlywayValidateException;

/** Migrates the database to this version's schema. */
final class Schema {

    /** The constraint with which a migration refuses wallets that it cannot convert. */
    private static final String FORMER_FORM = "wallets_of_a_former_form_stay_untouched";

    private Schema() {}

    /**
     * Migrates it, or leaves it as it was.
     *
     * @param fresh the setting and value that select an empty database
     * @throws IllegalStateException if the database cannot be used, or another version made it and its wallets cannot
     *     be carried over
     */
    static void migrate(Flyway flyway, String fresh) {
        try {
            flyway.migrate();
        } catch (FlywayException e) {
            if (!isOfAnotherVersion(e)) {
                throw new IllegalStateException(
                        "could not open or migrate the wallet's database; no data was lost. " + e.getMessage(), e);
            }
            throw new IllegalStateException(
                    "could not migrate the wallet's database; no data was lost. If another version of the "
                            + "wallet created it, keep it and start that version to move the funds, or set " + fresh
                            + " and import the mnemonics there",
                    e);
        }
    }

    private static boolean isOfAnotherVersion(FlywayException failure) {
        return failure instanceof FlywayValidateException
                || String.valueOf(failure.getMessage()).contains(FORMER_FORM);
    }
}
