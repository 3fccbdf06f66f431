package dev.rensa.node.maintenance;

import dev.rensa.node.chain.Backfill;
import dev.rensa.node.fuzz.FuzzCheck;
import dev.rensa.node.quorum.finality.BaseProof;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.genesis.Genesis;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The parts of a saved state, and what peers send to a node that begins at a checkpoint. */
public final class StateFileFuzz {

    private static final FinalChain NODE =
            new FinalChain("seed", RulesVersion.REFUNDS).grow(1).addValidator().grow(9);

    private static final Genesis GENESIS = NODE.chain().genesis();
    private static final byte[] PROOF = NODE.source().baseProof(11).orElseThrow();
    private static final BaseProof TRUE = BaseProof.verified(PROOF, GENESIS, GENESIS.networkHash());

    private StateFileFuzz() {}

    public static void fuzzerTestOneInput(byte[] input) {
        FuzzCheck.bounded(input, () -> {
            try {
                BaseProof proof = BaseProof.verified(input, GENESIS, GENESIS.networkHash());
                if (proof.leadsTo(Optional.empty()) && !proof.checkpoint().equals(TRUE.checkpoint())) {
                    throw new AssertionError("another checkpoint is accepted");
                }
            } catch (MalformedException notAProof) {
                readPage(input);
                readOldHeaders(input);
            }
        });
    }

    private static void readPage(byte[] input) {
        try {
            ByteWriter copy = new ByteWriter(input.length);
            StateFile.pagesOf(TRUE, GENESIS).read(input).forEach(entry -> entry.write(copy));
            if (!Arrays.equals(copy.toBytes(), input)) {
                throw new AssertionError("an accepted page is written differently");
            }
        } catch (MalformedException refused) {
            // The expected end of most inputs.
        }
    }

    private static void requireKnown(BlockHeader header) {
        if (NODE.chain().find(header.hash()).isEmpty()) {
            throw new AssertionError("a page has a header of another chain: " + header);
        }
    }

    private static void readOldHeaders(byte[] input) {
        try {
            NODE.consensus()
                    .bases()
                    .verifyOldHeaders(input, NODE.chain().head().hash())
                    .ifPresent(page -> page.headers().forEach(StateFileFuzz::requireKnown));
        } catch (MalformedException refused) {
            // The expected end of most inputs.
        }
    }

    public static List<byte[]> seeds() {
        return List.of(
                PROOF,
                NODE.chain().backfill().pack(new Backfill.Page(11, false)),
                NODE.chain().proveBase(5, 3).orElseThrow(),
                NODE.source().statePage(5, new byte[0]).orElseThrow());
    }
}
