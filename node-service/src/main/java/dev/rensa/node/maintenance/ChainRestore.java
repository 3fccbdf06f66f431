package dev.rensa.node.maintenance;

import dev.rensa.host.AtomicFile;
import dev.rensa.node.chain.Chain;
import dev.rensa.node.chain.state.BackgroundWork;
import dev.rensa.node.maintenance.ChainFileReader.RawBlock;
import dev.rensa.node.quorum.finality.EpochState;
import dev.rensa.node.quorum.finality.VotingConsensus;
import dev.rensa.node.store.Folders;
import dev.rensa.node.store.RocksStorage;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.quorum.TrustedBlock;
import dev.rensa.protocol.state.BucketRoots;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Builds a store from a backup, and validates every certificate, block and signature as if a peer had sent it. A
 * verification deletes that store again, so a backup that passes it can also be restored.
 */
public final class ChainRestore {

    private final BackupFolder folder;
    private final Optional<Genesis> expected;
    private final Optional<TrustedBlock> trusted;
    private final int maxReorganisationDepth;
    private final InstantSource clock;
    private final ProgressBar progress;
    private boolean isInLab;
    private boolean wantsAllBlocks;
    private Optional<TrustedBlock> agreed = Optional.empty();

    /**
     * A restored chain.
     *
     * @param baseHeight it has only the blocks above
     */
    public record Restored(TrustedBlock trustedBlock, long baseHeight) {}

    /**
     * Prepares the use of a backup.
     *
     * @param expected the genesis that the backup must have
     * @param trusted {@code rensa.trusted-block}, which the backup must not contradict
     */
    public ChainRestore(
            Path folder,
            Optional<Genesis> expected,
            Optional<TrustedBlock> trusted,
            int maxReorganisationDepth,
            InstantSource clock,
            ProgressBar progress) {
        this.folder = new BackupFolder(folder);
        this.expected = expected;
        this.trusted = trusted;
        this.maxReorganisationDepth = maxReorganisationDepth;
        this.clock = clock;
        this.progress = progress;
    }

    /** Accepts blocks that are dated ahead of the clock, because a lab may have moved the ledger's time. */
    public ChainRestore inLab(boolean hasLab) {
        isInLab = hasLab;
        return this;
    }

    /** Lets a restore take the value of another member's. The node then fetches the blocks that this backup lacks. */
    public ChainRestore to(Optional<TrustedBlock> value) {
        agreed = value;
        return this;
    }

    /** Lets a restore begin with the first block, and not with the newest state. */
    public ChainRestore withAllBlocks(boolean all) {
        wantsAllBlocks = all;
        return this;
    }

    /**
     * Checks the whole backup.
     *
     * @param scratch a directory that is created and deleted again
     * @throws MaintenanceException with the first fault
     */
    public void verify(Path scratch) {
        withScratch(scratch, () -> {
            try (RocksStorage storage = RocksStorage.open(scratch, false)) {
                Built built = build(storage, true);
                for (Path state : folder.states()) {
                    StateFile.open(state, built.genesis()).check(folder);
                }
                progress.say("The backup is valid. All certificates, blocks, signatures and states were checked.");
                describe(built);
                return built;
            }
        });
    }

    /**
     * Makes the backup the chain of a node that has none. The store appears under its name when it is complete.
     *
     * @throws MaintenanceException if the directory exists, or the backup has a fault
     */
    public Restored restore(Path chainDirectory) {
        if (Files.exists(chainDirectory)) {
            throw new MaintenanceException("This node has a chain, and a restore never replaces one. If the ledger is"
                    + " lost, stop all nodes and delete " + chainDirectory + ". Save any blocks that are newer than the"
                    + " backup first, with the command backup.");
        }
        Path unfinished = chainDirectory.resolveSibling("restore-scratch");
        Instant start = clock.instant();
        return withScratch(unfinished, () -> {
            Built built;
            TrustedBlock restored;
            try (RocksStorage storage = RocksStorage.open(unfinished, false)) {
                built = build(storage, wantsAllBlocks);
                restored = agreed.isPresent() ? requireCovered(built, agreed.get()) : restorePoint(built);
                built.consensus().restore(restored, start);
                storage.persist();
            }
            AtomicFile.move(unfinished, chainDirectory);
            describe(built);
            progress.say(
                    restored.height() > built.headers().last().height()
                            ? "The node will fetch the blocks up to " + restored.height()
                                    + ", and is ready only if they continue this backup. Later payments are lost."
                            : "The chain is restored. Payments that became final after that block are lost.");
            return new Restored(restored, built.baseHeight());
        });
    }

    /**
     * Gives all blocks of the backup to a node that has no chain, so that it can follow the running ledger from there.
     *
     * @throws MaintenanceException if the directory exists, or the backup has a fault
     */
    public void copyInto(Path chainDirectory) {
        if (Files.exists(chainDirectory)) {
            throw new MaintenanceException("This node has a chain, and an import of a backup never replaces one. Use an"
                    + " empty data directory, or delete " + chainDirectory + ".");
        }
        Path unfinished = chainDirectory.resolveSibling("restore-scratch");
        withScratch(unfinished, () -> {
            Built built;
            try (RocksStorage storage = RocksStorage.open(unfinished, false)) {
                built = build(storage, true);
                storage.persist();
            }
            AtomicFile.move(unfinished, chainDirectory);
            describe(built);
            progress.say("The blocks are imported. Start the node, and it gets the later ones from its peers.");
            return built;
        });
    }

    private TrustedBlock restorePoint(Built built) {
        if (built.headers().last().height() == 0) {
            throw new MaintenanceException("The backup has no blocks, so there is nothing to restore.");
        }
        Instant now = clock.instant();
        TrustedBlock restored = TrustedBlock.restoredAt(built.headers().last(), now);
        if ((!isInLab && now.toEpochMilli() < built.headers().last().timestampMillis())
                || !TrustedBlock.isRestoreBetween(built.consensus().state().tipSlot(), restored.slot())) {
            throw new MaintenanceException("This machine's clock shows " + now + ", which is before the end of the"
                    + " backup. A restore takes its slot from the clock. Correct the clock, or wait. If a lab has moved"
                    + " the ledger clock, set rensa.lab.enabled.");
        }
        return restored;
    }

    /** Refuses a restore that would give up a block of this backup. */
    private static TrustedBlock requireCovered(Built built, TrustedBlock value) {
        BlockHeader last = built.headers().last();
        if (last.height() > value.height()) {
            throw new MaintenanceException(
                    ResultCode.LOST_HISTORY,
                    "This backup ends at block " + last.height() + ", and the other member's restore at block "
                            + value.height() + ". The longest backup counts. Let all members stop their nodes, restore"
                            + " without --to, and send them the new value.");
        }
        if (value.excludes(last.height(), last.hash())) {
            throw new MaintenanceException(
                    ResultCode.OTHER_HISTORY,
                    "This backup has another block " + last.height() + " than the other member's restore.");
        }
        if (!TrustedBlock.isRestoreBetween(built.consensus().state().tipSlot(), value.slot())) {
            throw new MaintenanceException("--to needs the whole value of a restore that is later than this backup.");
        }
        return value;
    }

    private record Built(Genesis genesis, ProvenHeaders headers, VotingConsensus consensus, long baseHeight) {}

    /** Headers come first, as in a synchronisation: a block is stored only after its proof. */
    private Built build(RocksStorage storage, boolean isWhole) throws IOException {
        Genesis genesis = folder.genesis();
        if (expected.filter(it -> !it.networkHash().equals(genesis.networkHash()))
                .isPresent()) {
            throw new MaintenanceException("The backup belongs to the network " + genesis.networkHash()
                    + ", but rensa.genesis-file names the network "
                    + expected.orElseThrow().networkHash() + ".");
        }
        VotingConsensus consensus = new VotingConsensus(genesis, genesis.networkHash(), storage);
        Chain chain = Chain.open(genesis, storage, maxReorganisationDepth, BackgroundWork.AT_ONCE, consensus);
        installState(chain, consensus, isWhole);
        long base = chain.head().height();
        ProvenHeaders headers = ProvenHeaders.into(chain, consensus, trusted, clock.millis());
        List<Path> files = base == 0 ? folder.files() : folder.filesFrom(base + 1);
        BackupFolder.prove(files, headers);
        headers.requireTrustedBlockBy(headers.last().height(), ResultCode.FAILED);
        ChainImport bodies = new ChainImport(chain, () -> {}, clock, progress);
        for (Path file : files) {
            try (InputStream in = BackupFolder.open(file)) {
                BackupFile.Reader reader = new BackupFile.Reader(in, file.toString());
                bodies.takeAll(() -> nextBlock(reader, base), headers.last().height());
            }
        }
        if (!chain.head().hash().equals(headers.last().hash())) {
            throw new MaintenanceException(
                    "The backup is invalid: block " + (chain.head().height() + 1) + " cannot be applied.");
        }
        return new Built(genesis, headers, consensus, base);
    }

    /** Installs the newest state that is intact, or only the one with which the backup begins. */
    private void installState(Chain chain, VotingConsensus consensus, boolean isWhole) throws IOException {
        Optional<Path> origin = folder.origin();
        for (Path file : isWhole ? origin.stream().toList() : folder.states().reversed()) {
            StateFile state;
            BucketRoots roots;
            try {
                state = StateFile.open(file, chain.genesis());
                roots = state.check(folder);
            } catch (MaintenanceException e) {
                if (origin.equals(Optional.of(file))) {
                    throw e;
                }
                progress.say(e.getMessage() + " The restore begins earlier.");
                continue;
            }
            if (trusted.isPresent()
                    && trusted.get().height() > 0
                    && trusted.get().height() <= state.height()) {
                requireBelow(state, trusted.get());
            }
            progress.say("Beginning with the state after block " + state.height() + ".");
            state.install(chain, consensus, roots);
            return;
        }
    }

    /** Former validators can sign any state, so its proof or the folder must have the trusted block. */
    private void requireBelow(StateFile state, TrustedBlock block) throws IOException {
        if (state.proof().descendsFrom(block)) {
            return;
        }
        Optional<BlockHeader> found = block.height() == state.height()
                ? Optional.of(state.proof().checkpoint())
                : folder.headerAt(block.height());

        BlockHeader header = found.orElseThrow(() -> new MaintenanceException("The backup lacks the block of"
                + " rensa.trusted-block=" + block + ", so it may belong to another history. Name a block above "
                + state.height() + ". If you trust this folder, run without this setting."));
        ProvenHeaders.requireAllowedBy(block, header, header.hash());
    }

    private static @Nullable RawBlock nextBlock(BackupFile.Reader reader, long base) {
        try {
            BackupFile.Entry entry = reader.next();
            while (entry != null && entry.block().header().height() <= base) {
                entry = reader.next();
            }
            return entry == null ? null : entry.block();
        } catch (IOException e) {
            throw new MaintenanceException("The backup cannot be read: " + e + ".");
        }
    }

    private void describe(Built built) {
        EpochState state = built.consensus().state();
        progress.say("  network      " + built.genesis().name() + " ("
                + built.headers().network().toHex() + ")");
        progress.say("  epoch        " + state.epoch() + ", id "
                + state.validators().epochId(state.epoch()).toHex());
        state.validators().keys().forEach(key -> progress.say("  validator    " + key.toHex()));
        built.headers().restores().forEach(restore -> progress.say("  restored     " + restore));
        progress.say(built.headers().end());
    }

    private interface Work<T> {
        T run() throws IOException;
    }

    /** Deletes what a crash has left in the directory, and afterwards what the work leaves. */
    private <T> T withScratch(Path scratch, Work<T> work) {
        try {
            Folders.delete(scratch);
            try {
                return work.run();
            } finally {
                Folders.delete(scratch);
            }
        } catch (IOException e) {
            throw new MaintenanceException("The backup " + folder + " or " + scratch + " cannot be used: " + e + ".");
        }
    }
}
