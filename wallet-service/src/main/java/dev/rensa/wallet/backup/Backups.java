package dev.rensa.wallet.backup;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rensa.wallet.key.DataKey;
import dev.rensa.wallet.key.Vault;
import dev.rensa.wallet.problem.WalletProblem;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.BufferedWriter;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads backups as gzipped, encrypted lines of JSON. The first line has the version and the data key. Each
 * table follows with its name, columns and rows. The last line counts the rows.
 */
public final class Backups {

    /** What the operator must know after a restore. */
    static final String AFTER_RESTORE =
            "Stop the wallet that made the backup: two wallets with the same keys use conflicting "
                    + "nonces. Transfers accepted after the backup are unknown here. Transfers that were "
                    + "unsigned in the backup are held until they are found on the chain, expire, are "
                    + "cancelled, or are released with POST /restore/release. Approvals in the backup may "
                    + "have been decided and paid since";

    private static final String BYTES = "bytes";
    private static final String TABLE = "table";
    private static final String COLUMNS = "columns";
    private static final String VERSION = "version";
    private static final String DATA_KEY = "dataKey";
    private static final String SEED = "seed";
    private static final String MADE_AT = "madeAtMillis";
    private static final String ROWS = "rows";

    private final Archive archive;
    private final Vault vault;
    private final SecureRandom random;
    private final Clock clock;
    private final ObjectMapper json = new ObjectMapper();
    private volatile @Nullable LostPeriod lastRestore;

    public Backups(Archive archive, Vault vault, SecureRandom random, Clock clock) {
        this.archive = archive;
        this.lastRestore = archive.lastRestore().orElse(null);
        this.vault = vault;
        this.random = random;
        this.clock = clock;
    }

    /**
     * Writes everything, and closes the stream.
     *
     * @throws dev.rensa.wallet.key.VaultLockedException if the vault is locked
     */
    public void write(OutputStream file, String passphrase) throws IOException {
        DataKey dataKey = DataKey.of(vault);
        try (OutputStream chunks = new SealedOutput(new BufferedOutputStream(file), passphrase, random);
                Writer lines =
                        new BufferedWriter(new OutputStreamWriter(new FastGzip(chunks), StandardCharsets.UTF_8))) {
            ObjectNode begin = json.createObjectNode();
            begin.put(VERSION, archive.version());
            begin.put(MADE_AT, clock.millis());
            begin.put(DATA_KEY, dataKey.toBase64());
            vault.sealedSeed().ifPresent(seed -> begin.put(SEED, seed));
            line(lines, begin);
            Lines rows = new Lines(lines);
            archive.read(rows);
            line(lines, json.createObjectNode().put(ROWS, rows.count));
        } finally {
            dataKey.close();
        }
    }

    /**
     * Opens a backup and checks that it is compatible. This takes memory and about a second, so it runs before anything
     * is paused for the restore.
     *
     * @throws BackupException if it does not open, or does not fit here
     */
    public Opened open(InputStream file, String passphrase) throws IOException {
        BoundedLines lines = lines(file, passphrase);
        try {
            JsonNode begin = parse(lines.next());
            String version = begin.path(VERSION).asText();
            if (!archive.takes(version)) {
                throw new BackupException(
                        WalletProblem.BACKUP_OF_OTHER_VERSION,
                        "the backup has schema version " + version + ", but this wallet has " + archive.version()
                                + ": restore it with that version of the wallet, then upgrade");
            }
            return new Opened(
                    lines,
                    DataKey.ofBase64(begin.path(DATA_KEY).asText(), random),
                    begin.path(SEED).textValue(),
                    begin.path(MADE_AT).asLong());
        } catch (ZipException | JsonProcessingException e) {
            lines.close();
            throw unreadable();
        } catch (IOException | RuntimeException e) {
            lines.close();
            throw e;
        }
    }

    /** Whether a backup is of this wallet service, and no loss of data waits for its review. False if it does not open. */
    boolean continues(InputStream file, String passphrase) throws IOException {
        try (Opened backup = open(file, passphrase)) {
            return backup.former.sharesSeed(backup.sealedSeed, vault) && !archive.awaitsReview();
        } catch (BackupException e) {
            return false;
        }
    }

    /** Empty without a restore. It needs no database, so the status stays available. */
    public Optional<LostPeriod> lastRestore() {
        return Optional.ofNullable(lastRestore);
    }

    private static BoundedLines lines(InputStream file, String passphrase) throws IOException {
        SealedInput chunks = new SealedInput(new BufferedInputStream(file), passphrase);
        try {
            return new BoundedLines(
                    new InputStreamReader(new GZIPInputStream(chunks, BackupCipher.CHUNK), StandardCharsets.UTF_8));
        } catch (ZipException e) {
            throw unreadable();
        }
    }

    /** A backup whose passphrase is right, to be restored once. */
    public final class Opened implements Closeable {

        private final BoundedLines lines;
        private final DataKey former;
        private final @Nullable String sealedSeed;
        private final long madeAtMillis;

        private Opened(BoundedLines lines, DataKey former, @Nullable String sealedSeed, long madeAtMillis) {
            this.madeAtMillis = madeAtMillis;
            this.lines = lines;
            this.former = former;
            this.sealedSeed = sealedSeed;
        }

        /**
         * Imports the backup atomically.
         *
         * @param progress called with every row
         * @throws BackupException if the file was changed or cut off, or there is something here already
         * @throws dev.rensa.wallet.key.VaultLockedException if the vault is locked
         */
        public Archive.Restored restore(Runnable progress) throws IOException {
            try {
                Archive.Restored restored = archive.restore(
                        reader -> {
                            give(lines, reader, progress);
                            // This joins the transaction of the rows.
                            former.passSeed(sealedSeed, vault);
                        },
                        (secret, place) -> former.reseal(secret, place, vault),
                        new LostPeriod(madeAtMillis, clock.millis()));
                lastRestore = restored.lost();
                return restored;
            } catch (ZipException | JsonProcessingException e) {
                throw unreadable();
            }
        }

        /**
         * Reads the backup to its end, and imports nothing.
         *
         * @throws BackupException if the file was changed or cut off
         */
        public void verify() throws IOException {
            Archive.Reader nobody = new Archive.Reader() {
                @Override
                public void table(String name, List<String> columns) {}

                @Override
                public void row(List<@Nullable Object> values) {}
            };
            give(lines, nobody, () -> {});
        }

        @Override
        public void close() throws IOException {
            former.close();
            lines.close();
        }
    }

    private void give(BoundedLines lines, Archive.Reader reader, Runnable progress) throws IOException {
        long count = 0;
        while (true) {
            JsonNode line = parse(lines.next());
            if (line.isArray()) {
                reader.row(values(line));
                progress.run();
                count++;
            } else if (line.has(TABLE)) {
                List<String> columns = new ArrayList<>();
                line.path(COLUMNS).forEach(column -> columns.add(column.asText()));
                reader.table(line.path(TABLE).asText(), columns);
            } else if (line.path(ROWS).asLong(-1) == count && lines.next() == null) {
                return;
            } else {
                throw unreadable();
            }
        }
    }

    private JsonNode parse(@Nullable String line) throws IOException {
        if (line == null) {
            throw unreadable();
        }
        return json.readTree(line);
    }

    private static BackupException unreadable() {
        return new BackupException(
                WalletProblem.BACKUP_DAMAGED,
                "the backup was decrypted, but its content cannot be read: nothing was restored");
    }

    private static List<@Nullable Object> values(JsonNode line) throws IOException {
        List<@Nullable Object> values = new ArrayList<>(line.size());
        for (JsonNode value : line) {
            if (value.isNull()) {
                values.add(null);
            } else if (value.isTextual()) {
                values.add(value.asText());
            } else if (value.isIntegralNumber() && value.canConvertToLong()) {
                values.add(value.asLong());
            } else if (value.path(BYTES).isTextual()) {
                values.add(value.path(BYTES).binaryValue());
            } else {
                throw unreadable();
            }
        }
        return values;
    }

    private void line(Writer lines, JsonNode content) throws IOException {
        String line = json.writeValueAsString(content);
        if (line.length() > BoundedLines.MAX_LENGTH) {
            throw new IOException("a row of the database is too long for a backup");
        }
        lines.write(line);
        lines.write('\n');
    }

    /** Most of a long history is hashes and signatures, so a higher level would cost much time for little space. */
    private static final class FastGzip extends GZIPOutputStream {
        private FastGzip(OutputStream chunks) throws IOException {
            super(chunks, BackupCipher.CHUNK);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }

    private final class Lines implements Archive.Reader {
        private final Writer lines;
        private long count;

        private Lines(Writer lines) {
            this.lines = lines;
        }

        @Override
        public void table(String name, List<String> columns) throws IOException {
            ObjectNode table = json.createObjectNode().put(TABLE, name);
            columns.forEach(table.putArray(COLUMNS)::add);
            line(lines, table);
        }

        @Override
        public void row(List<@Nullable Object> values) throws IOException {
            ArrayNode row = json.createArrayNode();
            for (Object value : values) {
                switch (value) {
                    case null -> row.addNull();
                    case String text -> row.add(text);
                    case Number number -> row.add(number.longValue());
                    case byte[] bytes -> row.addObject().put(BYTES, bytes);
                    default -> throw new IllegalStateException("a column holds a " + value.getClass());
                }
            }
            line(lines, row);
            count++;
        }
    }
}
