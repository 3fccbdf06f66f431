package dev.rensa.wallet.backup;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** All data of the wallet as rows. Every method can throw {@link dev.rensa.wallet.transfer.DatabaseException}. */
public interface Archive {

    /** Version of the tables. */
    String version();

    /** Whether a schema version can be imported: the current one, or an earlier one that only lacks columns. */
    boolean takes(String version);

    /** Reports a consistent snapshot: each table, followed by its rows. */
    void read(Reader reader) throws IOException;

    /**
     * Imports all rows atomically.
     *
     * @param lost ends now
     * @throws BackupException if there are wallets, transfers, names or other processes here already
     */
    Restored restore(Source source, Secrets secrets, LostPeriod lost) throws IOException;

    /** Empty if no backup was restored into this database. */
    Optional<LostPeriod> lastRestore();

    /** Takes rows. */
    interface Reader {
        void table(String name, List<String> columns) throws IOException;

        /** Texts, whole numbers, bytes and nulls, in the order of the columns. */
        void row(List<@Nullable Object> values) throws IOException;
    }

    /** Hands out rows. */
    interface Source {
        /** Passes all rows to a reader. Returns only after the end of the backup is verified. */
        void giveTo(Reader reader) throws IOException;
    }

    /** Seals a secret of the backup again for this wallet. */
    interface Secrets {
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
