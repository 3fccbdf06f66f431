package dev.rensa.wallet.backup;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Exports the wallet's database as rows for a backup, and imports the rows for a restore. Every method can throw
 * {@link dev.rensa.service.database.DatabaseException}.
 */
public interface Archive {

    /** The version of the database schema. */
    String version();

    /** Whether a schema version can be imported: the current one, or an earlier one that only lacks columns. */
    boolean takes(String version);

    /** Reports a consistent snapshot: each table, followed by its rows. */
    void read(Reader reader) throws IOException;

    /**
     * Imports all rows atomically.
     *
     * @param lost the period from the backup until now, whose changes the backup lacks
     * @throws BackupException if there are wallets, transfers, names or other processes here already
     */
    Restored restore(Source source, Secrets secrets, LostPeriod lost) throws IOException;

    /** Empty if no backup was restored into this database. */
    Optional<LostPeriod> lastRestore();

    /** Whether the database went back, and no administrator has confirmed that yet. */
    boolean awaitsReview();

    /** A callback that receives each table, followed by the table's rows. */
    interface Reader {
        void table(String name, List<String> columns) throws IOException;

        /** Texts, whole numbers, bytes and nulls, in the order of the columns. */
        void row(List<@Nullable Object> values) throws IOException;
    }

    /** The backup to restore. */
    interface Source {
        /** Passes all rows to a reader. Returns only after the end of the backup is verified. */
        void giveTo(Reader reader) throws IOException;
    }

    /** Re-encrypts a secret of the backup with this wallet's vault key. */
    interface Secrets {
        /** The ciphertext is bound to {@code place}, which names the secret's owner, such as {@code wallet/<id>}. */
        String reseal(String sealed, String place);
    }

    /**
     * A summary of the restored data.
     *
     * @param held transfers that were not signed yet
     * @param open transfers that were signed, and not final
     */
    record Restored(int wallets, int transfers, int held, int open, LostPeriod lost) {
        /** What the operator must know and do. */
        public String warning() {
            return lost.advice() + ". " + Backups.AFTER_RESTORE;
        }

        public String summary() {
            return wallets + " wallets, " + transfers + " transfers, " + held + " of them held";
        }
    }
}
