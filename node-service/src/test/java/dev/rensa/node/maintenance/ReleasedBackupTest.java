package dev.rensa.node.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.chain.Chain;
import dev.rensa.node.chain.block.BlockOutcome;
import dev.rensa.node.chain.block.HeaderTemplate;
import dev.rensa.node.chain.state.BackgroundWork;
import dev.rensa.node.quorum.finality.EpochState;
import dev.rensa.node.quorum.finality.VotingConsensus;
import dev.rensa.node.store.RocksStorage;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.TrustedBlock;
import dev.rensa.protocol.quorum.Vote;
import dev.rensa.protocol.quorum.VoteKind;
import dev.rensa.protocol.quorum.VoteStatement;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Release 0.3 wrote this backup of 62 blocks. The keys of its validators protect nothing. */
class ReleasedBackupTest {

    private static final Path RESOURCES = Path.of("src/test/resources");
    private static final Instant NOW = Instant.parse("2028-01-01T00:00:00Z");

    private final ByteArrayOutputStream said = new ByteArrayOutputStream();
    private final ProgressBar progress =
            new ProgressBar(new PrintStream(said, true, StandardCharsets.UTF_8), false, () -> 0);

    @Test
    void shouldVerifyRestoreAndContinue(@TempDir Path folder, @TempDir Path data) throws IOException {
        for (String name : List.of("genesis.json", "blocks-000000000001.rensa")) {
            Files.copy(RESOURCES.resolve("released-backup").resolve(name), folder.resolve(name));
        }
        restorer(folder, Optional.empty()).verify(data.resolve("scratch"));
        var restored = restorer(folder, Optional.empty()).restore(data.resolve("chain"));

        Genesis genesis = new BackupFolder(folder).genesis();
        TrustedBlock point;
        try (RocksStorage storage = RocksStorage.open(data.resolve("chain"))) {
            VotingConsensus votes = new VotingConsensus(genesis, genesis.networkHash(), storage);
            Chain chain = Chain.open(genesis, storage, 100, BackgroundWork.AT_ONCE, votes);
            point = TrustedBlock.restoredAt(chain.head().header(), NOW);
            addBlock(chain, votes);
            ChainBackup.run(BackupSource.of(chain, votes), folder, Optional.of(point), progress);
        }
        assertThat(restored.trustedBlock()).isEqualTo(point);
        assertThat(said.toString(StandardCharsets.UTF_8)).contains("Added 1 blocks");

        said.reset();
        restorer(folder, Optional.of(point)).verify(data.resolve("scratch"));
        assertThat(said.toString(StandardCharsets.UTF_8)).contains("is valid", "ends with block 63 ");
    }

    private static void addBlock(Chain chain, VotingConsensus votes) throws IOException {
        EpochState state = votes.state();
        long slot = state.tipSlot() + 1;
        HeaderTemplate template = chain.template(NOW.toEpochMilli());
        BlockHeader draft = new BlockHeader(
                template.rules(),
                template.height(),
                template.parent(),
                Block.transactionsRoot(List.of()),
                template.stateRoot(),
                template.timestampMillis(),
                template.target(),
                state.validators().leader(slot),
                0);
        Block block = new Block(votes.propose(draft, slot, PublicKey.ZERO), List.of());
        VoteStatement statement = new VoteStatement(state.epochId(), slot, VoteKind.FINALIZE, block.hash());
        List<Vote> signed = Files.readAllLines(RESOURCES.resolve("released-backup-keys.txt")).stream()
                .map(key -> Vote.sign(
                        statement,
                        chain.networkHash(),
                        PrivateKey.of(HexFormat.of().parseHex(key))))
                .toList();
        votes.offer(List.of(Certificate.of(signed, state.validators())));
        assertThat(chain.acceptBlock(block, NOW.toEpochMilli())).isInstanceOf(BlockOutcome.Connected.class);
    }

    private ChainRestore restorer(Path folder, Optional<TrustedBlock> trusted) {
        return new ChainRestore(folder, Optional.empty(), trusted, 100, InstantSource.fixed(NOW), progress);
    }
}
