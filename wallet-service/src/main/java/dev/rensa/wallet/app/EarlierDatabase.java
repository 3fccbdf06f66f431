package dev.rensa.wallet.app;

import dev.rensa.wallet.store.conversion.Conversion;
import javax.sql.DataSource;

/** Says how to back up the database of an earlier release, which the backup command cannot read. */
final class EarlierDatabase {

    private EarlierDatabase() {}

    /** Takes a phrase such as {@code save the database with pg_dump}. */
    static String backupAdvice(DataSource source, String copy) {
        String warning = new Conversion(source).isDue()
                ? " Do not start this release yet: its start converts the database for good."
                : "";
        return "the database is of an earlier release." + warning
                + " For a backup, start the earlier release, and download one under Administration on its page."
                + " Or stop the wallet, " + copy + ", and keep the master secret or passphrase with the copy."
                + " See docs/operate/upgrades.md#convert-the-wallets-payments";
    }
}
