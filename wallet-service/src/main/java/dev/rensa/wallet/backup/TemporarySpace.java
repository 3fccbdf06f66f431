package dev.rensa.wallet.backup;

import dev.rensa.wallet.problem.WalletProblem;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The room for a backup that passes through the API. Kubernetes ends a pod that writes more than its temporary volume's
 * limit, and the free space does not show that limit.
 *
 * @param limitBytes the configured limit
 */
public record TemporarySpace(Path directory, long limitBytes) {

    public static final String SOURCE = "the wallet's temporary space: rensa.wallet.temporary-space, or what is free";

    /** Other files of the service need room too. */
    private static final long RESERVE_BYTES = 8L << 20;

    /** The size of the largest backup that fits now. */
    public long bytes() {
        return Math.min(limitBytes, Math.max(0, directory.toFile().getUsableSpace() - RESERVE_BYTES));
    }

    /** Opens a file that throws a {@link BackupException} instead of growing beyond the space. */
    public OutputStream write(Path file) throws IOException {
        long limit = bytes();
        return new FilterOutputStream(Files.newOutputStream(file)) {
            private long written;

            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                written += length;
                if (written > limit) {
                    throw new BackupException(
                            WalletProblem.BACKUP_TOO_LARGE,
                            "the backup is larger than " + limit + " bytes (" + SOURCE + "). Make it with the wallet's"
                                    + " program, on Kubernetes with ./rensa job wallet-backup");
                }
                out.write(bytes, offset, length);
            }
        };
    }
}
