package dev.rensa.node.maintenance;

import dev.rensa.node.fuzz.FuzzCheck;
import dev.rensa.node.maintenance.ChainFileReader.RawBlock;
import dev.rensa.protocol.block.Block;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Files that are said to be part of a backup. */
public final class BackupFileFuzz {
    private BackupFileFuzz() {}

    public static void fuzzerTestOneInput(byte[] input) {
        FuzzCheck.bounded(input, () -> {
            try {
                if (!Arrays.equals(copy(input), input)) {
                    throw new AssertionError("an accepted file is written differently");
                }
            } catch (MaintenanceException e) {
                if (e.getMessage().isBlank()) {
                    throw new AssertionError("a refusal without a sentence", e);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private static byte[] copy(byte[] input) throws IOException {
        BackupFile.Reader reader = new BackupFile.Reader(new ByteArrayInputStream(input), "input");
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        BackupFile.Writer writer = new BackupFile.Writer(out, reader.network());
        for (BackupFile.Entry entry = reader.next(); entry != null; entry = reader.next()) {
            writer.add(entry);
        }
        writer.finish();
        return out.toByteArray();
    }

    public static List<byte[]> seeds() {
        FinalChain node = new FinalChain("seed");
        Block block = node.draft(1, false);
        RawBlock raw = new RawBlock(block.header(), block.hash(), block.toBytes());
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            BackupFile.Writer writer = new BackupFile.Writer(out, node.chain().networkHash());
            writer.add(new BackupFile.Entry(raw, Optional.empty()));
            writer.add(new BackupFile.Entry(raw, Optional.of(node.certify(block.header()))));
            writer.finish();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return List.of(out.toByteArray());
    }
}
