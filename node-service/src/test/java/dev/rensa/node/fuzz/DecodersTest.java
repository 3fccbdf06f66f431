package dev.rensa.node.fuzz;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A class that begins to decode bytes has a fuzz target, unless this node wrote the bytes itself. */
class DecodersTest {
    private static final Pattern DECODES = Pattern.compile("ByteReader\\.decodeAll\\(|new ByteReader\\(");

    /** The target that runs each class, or the decoders that it calls. */
    private static final Map<String, FuzzTarget> FUZZED = Map.ofEntries(
            entry("AccountCopy", FuzzTarget.BLOCK),
            entry("AssetBody", FuzzTarget.ASSET),
            entry("AssetDefinition", FuzzTarget.ASSET),
            entry("Backfill", FuzzTarget.BLOCK),
            entry("BackupFile", FuzzTarget.BACKUP_FILE),
            entry("BaseProof", FuzzTarget.STATE_FILE),
            entry("Beacon", FuzzTarget.BEACON),
            entry("Block", FuzzTarget.BLOCK),
            entry("BlockHeader", FuzzTarget.HEADER),
            entry("BodyRules", FuzzTarget.BLOCK),
            entry("ByteReader", FuzzTarget.MESSAGE),
            entry("ChainFileReader", FuzzTarget.CHAIN_FILE),
            entry("GenesisDocument", FuzzTarget.GENESIS),
            entry("GenesisEncoding", FuzzTarget.GENESIS_ENCODING),
            entry("Handshake", FuzzTarget.HANDSHAKE),
            entry("Hello", FuzzTarget.HELLO),
            entry("HttpBackupSource", FuzzTarget.BACKUP_FILE),
            entry("JoinText", FuzzTarget.JOIN_TEXT),
            entry("MessageCodec", FuzzTarget.MESSAGE),
            entry("OldHeaderPages", FuzzTarget.STATE_FILE),
            entry("ProposalView", FuzzTarget.MESSAGE),
            entry("QuorumMessage", FuzzTarget.CONSENSUS),
            entry("Receipt", FuzzTarget.RECEIPT),
            entry("SignerKey", FuzzTarget.TRANSACTION),
            entry("StateFile", FuzzTarget.STATE_FILE),
            entry("StatePages", FuzzTarget.STATE_FILE),
            entry("StateProofView", FuzzTarget.SNAPSHOT),
            entry("SubmittedBatch", FuzzTarget.BATCH),
            entry("Transaction", FuzzTarget.TRANSACTION));

    private static final Set<String> READ_OWN_DATA = Set.of(
            "AssetIndex",
            "ArmingOrder",
            "BackupCursor",
            "Ballot",
            "Ecdsa",
            "Epochs",
            "Evidence",
            "LabClock",
            "MempoolFile",
            "OwnVotes",
            "Records",
            "SaleReversals",
            "ValidatorLab",
            "VotingConsensus");

    @Test
    void shouldHaveATargetForEveryDecoderOfUntrustedBytes() throws IOException {
        List<String> decoders = new ArrayList<>();
        for (String sources : List.of("../libs/protocol/src/main/java", "src/main/java")) {
            try (Stream<Path> files = Files.walk(Path.of(sources))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    if (DECODES.matcher(Files.readString(file)).find()) {
                        decoders.add(file.getFileName().toString().replace(".java", ""));
                    }
                }
            }
        }

        assertThat(decoders)
                .containsExactlyInAnyOrderElementsOf(Stream.concat(FUZZED.keySet().stream(), READ_OWN_DATA.stream())
                        .toList());
    }
}
