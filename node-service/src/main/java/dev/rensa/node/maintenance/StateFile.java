package dev.rensa.node.maintenance;

import dev.rensa.node.chain.Chain;
import dev.rensa.node.chain.StateImport;
import dev.rensa.node.quorum.finality.BaseProof;
import dev.rensa.node.quorum.finality.VotingConsensus;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.quorum.TrustedBlock;
import dev.rensa.protocol.state.BucketRoots;
import dev.rensa.protocol.state.StateEntry;
import dev.rensa.protocol.state.StateKey;
import dev.rensa.protocol.state.StatePages;
import dev.rensa.protocol.verdict.RejectionReason;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The state after a checkpoint, in a backup. It needs no checksum, because its proof covers every byte.
 *
 * <pre>
 * 8 "RNSSTATE" | u16 version | u32 length, proof | for each page: u32 length, entries | u32 0
 * </pre>
 */
final class StateFile {

    private static final byte[] HEAD = "RNSSTATE\0\1".getBytes(StandardCharsets.US_ASCII);

    /** Far more than a node sends at once. */
    private static final int MAX_PART_BYTES = 16 << 20;

    private final Path file;
    private final Genesis genesis;
    private final BaseProof proof;

    private StateFile(Path file, Genesis genesis, BaseProof proof) {
        this.file = file;
        this.genesis = genesis;
        this.proof = proof;
    }

    /**
     * Copies a state from a node, and checks it meanwhile.
     *
     * @param end a block that must commit to the state
     * @return false if the node lacks it
     * @throws MalformedException if the node has lied
     */
    static boolean write(OutputStream out, BackupSource node, Genesis genesis, TrustedBlock end, long height)
            throws IOException {
        Optional<byte[]> bytes = node.baseProof(end.height());
        if (bytes.isEmpty()) {
            return false;
        }
        BaseProof proof = BaseProof.verified(bytes.get(), genesis, genesis.networkHash());
        if (proof.checkpoint().height() != height || !proof.leadsTo(Optional.of(end))) {
            throw malformed("the state does not belong to block " + end.height());
        }
        StatePages pages = pagesOf(proof, genesis);
        out.write(HEAD);
        byte[] part = bytes.get();
        while (part.length > 0) {
            writePart(out, part);
            Optional<byte[]> page = node.statePage(height, pages.lastKey());
            if (page.isEmpty()) {
                return false;
            }
            part = page.get();
            pages.read(part);
        }
        pages.finish();
        writePart(out, part);
        return true;
    }

    /**
     * A reader for the state of a proof's checkpoint.
     *
     * @throws MalformedException if the proof ends before the header that commits to it
     */
    static StatePages pagesOf(BaseProof proof, Genesis genesis) {
        int committing = (int) genesis.checkpointInterval();
        if (proof.headers().size() <= committing) {
            throw new MalformedException(RejectionReason.WRONG_STATE_ROOT, "no header commits to the state");
        }
        return new StatePages(proof.headers().get(committing).stateRoot());
    }

    private static void writePart(OutputStream out, byte[] part) throws IOException {
        if (part.length > MAX_PART_BYTES) {
            throw malformed("a page has " + part.length + " bytes");
        }
        out.write(new ByteWriter(Integer.BYTES).writeU31(part.length).toBytes());
        out.write(part);
    }

    /**
     * Reads and checks the proof. Only the blocks of the backup show that its headers are final.
     *
     * @throws MaintenanceException if the file is damaged
     */
    static StateFile open(Path file, Genesis genesis) throws IOException {
        try (InputStream in = BackupFolder.open(file)) {
            BaseProof proof = BaseProof.verified(readProof(in), genesis, genesis.networkHash());
            if (proof.checkpoint().height() != BackupFolder.heightOf(file)) {
                throw malformed(
                        "it has the state of block " + proof.checkpoint().height());
            }
            return new StateFile(file, genesis, proof);
        } catch (MalformedException e) {
            throw damaged(file, e.rejection().detail());
        }
    }

    BaseProof proof() {
        return proof;
    }

    long height() {
        return proof.checkpoint().height();
    }

    /**
     * Checks all entries, and that the folder has the blocks of the proof.
     *
     * @throws MaintenanceException if the state cannot be used
     */
    BucketRoots check(BackupFolder folder) throws IOException {
        BlockHeader last = proof.headers().getLast();
        if (!folder.headerAt(last.height()).equals(Optional.of(last))) {
            throw damaged(file, "it needs block " + last.height() + " (" + last.hash() + "), which the backup lacks");
        }
        return read(_ -> {});
    }

    /** Makes the checkpoint the head of an empty chain, given the result of {@link #check}. */
    void install(Chain chain, VotingConsensus consensus, BucketRoots roots) throws IOException {
        chain.installer().beginAt(consensus.bases().accept(proof));
        StateImport imports = chain.stateImport();
        imports.begin(proof.checkpoint().hash(), roots);
        List<StateKey> ends = new ArrayList<>();
        read(page -> {
            imports.storePage(ends.isEmpty() ? null : ends.getLast(), page);
            ends.add(page.getLast().stateKey());
        });
        while (!imports.prepare()) {
            // The indexes of a few thousand entries a step.
        }
        if (!chain.installer().install()) {
            throw new IllegalStateException("the chain does not begin with block " + height());
        }
    }

    private BucketRoots read(Consumer<List<StateEntry>> sink) throws IOException {
        try (InputStream in = BackupFolder.open(file)) {
            readProof(in);
            StatePages pages = pagesOf(proof, genesis);
            for (byte[] page = readPart(in); page.length > 0; page = readPart(in)) {
                sink.accept(pages.read(page));
            }
            if (in.read() >= 0) {
                throw malformed("it has data after its end");
            }
            return pages.finish();
        } catch (MalformedException e) {
            throw damaged(file, e.rejection().detail());
        }
    }

    private static byte[] readProof(InputStream in) throws IOException {
        if (!Arrays.equals(in.readNBytes(HEAD.length), HEAD)) {
            throw malformed("it does not begin like a state of this release");
        }
        return readPart(in);
    }

    private static byte[] readPart(InputStream in) throws IOException {
        int length = ByteReader.decodeAll(in.readNBytes(Integer.BYTES), ByteReader::readU31);
        byte[] part = in.readNBytes(Math.min(length, MAX_PART_BYTES));
        if (part.length < length) {
            throw malformed("it is truncated");
        }
        return part;
    }

    private static MalformedException malformed(String why) {
        return new MalformedException(RejectionReason.MALFORMED, why);
    }

    private static MaintenanceException damaged(Path file, String why) {
        return new MaintenanceException("The saved state " + file + " cannot be used: " + why
                + ". If the backup has the blocks before it, move this file out of the folder.");
    }
}
