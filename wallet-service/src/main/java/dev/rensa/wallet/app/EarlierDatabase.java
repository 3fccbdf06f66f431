package dev.rensa.wallet.app;

import dev.rensa.wallet.store.conversion.Conversion;
import javax.sql.DataSource;

/** Says how to back up the database of a release up to 0.6, which the backup command cannot read. */
final class EarlierDatabase {

    private EarlierDatabase() {}

    static boolean isUnconverted(DataSource source) {
        return new Conversion(source).isDue();
    }

    /** Takes a phrase such as {@code save the database with pg_dump}. */
    static String backupAdvice(String copy) {
        return "the database is of an earlier release. Do not start this release yet: its start converts the database for good."
                + " For a backup, start the earlier release, and download one under Administration on its page."
                + " Or stop the wallet, " + copy + ", and keep the master secret or passphrase with the copy."
                + " See docs/operate/upgrades.md#convert-the-wallets-payments";
    }
}
