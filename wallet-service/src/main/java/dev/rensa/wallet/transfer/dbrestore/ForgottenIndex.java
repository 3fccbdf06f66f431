package dev.rensa.wallet.transfer.dbrestore;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.service.progress.Task;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.transfer.BackgroundQueue;
import dev.rensa.wallet.transfer.ChainStore;
import dev.rensa.wallet.transfer.DivergenceNotice;
import dev.rensa.wallet.transfer.recovery.RecoveryPhase;
import dev.rensa.wallet.transfer.writer.Signer;
import dev.rensa.wallet.transfer.writer.WriterState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The writer's cache of forgotten transactions. The cache outlasts a {@link WriterState}, because a refused commit must
 * not cause an expensive rebuild. Owned by the writer thread.
 */
final class ForgottenIndex {

    /**
     * Up to this many transactions to one recipient are read from the database for each request. Above that, {@link
     * ForgottenSignatures} searches in memory.
     */
    private static final int MAX_READ = 4;

    private final ForgottenStore store;
    private final ChainStore chainStore;
    private final Signer signer;
    private final RecoveryPhase phase;
    private final Executor executor;
    private final Task task;
    private final BackgroundQueue nonceReads;

    /** Senders that wait for a background search. The background threads remove them. */
    private final Set<PublicKey> waiting = ConcurrentHashMap.newKeySet();

    private final Map<WalletId, ForgottenSignatures> wallets = new HashMap<>();
    private Set<PublicKey> senders = Set.of();
    private Map<PublicKey, Set<PublicKey>> frequent = Map.of();
    private @Nullable Version version;

    /** Forgotten transactions appear with a divergence, or when the database goes back. */
    private record Version(
            BlockHash network, long generation, @Nullable DivergenceNotice divergence) {}

    ForgottenIndex(
            ForgottenStore store,
            ChainStore chainStore,
            Signer signer,
            RecoveryPhase phase,
            Executor executor,
            Task task) {
        this.store = store;
        this.chainStore = chainStore;
        this.signer = signer;
        this.phase = phase;
        this.executor = executor;
        this.task = task;
        this.nonceReads = new BackgroundQueue(executor);
    }

    void refresh(BlockHash network) {
        if (!versionOf(network).equals(version)) {
            reload(network);
        }
        wallets.values().forEach(ForgottenSignatures::repeatFailedLoad);
    }

    private Version versionOf(BlockHash network) {
        return new Version(
                network,
                phase.state().generation(),
                chainStore.lastDivergence(network).orElse(null));
    }

    void reload(BlockHash network) {
        Version next = versionOf(network);
        List<Account> accounts = store.senders(network);
        frequent = accounts.isEmpty() ? Map.of() : store.frequentRecipients(network, MAX_READ);
        senders = accounts.stream().map(Account::key).collect(Collectors.toSet());
        Map<WalletId, List<Account>> byWallet = accounts.stream().collect(Collectors.groupingBy(Account::wallet));
        Set<ForgottenSignatures> dropped = new HashSet<>(wallets.values());
        wallets.keySet().retainAll(version != null && version.network().equals(network) ? byWallet.keySet() : Set.of());
        wallets.values().forEach(dropped::remove);
        dropped.forEach(ForgottenSignatures::endReport);
        byWallet.forEach((wallet, own) -> wallets.computeIfAbsent(
                        wallet, _ -> new ForgottenSignatures(network, store, signer, executor, task))
                .invalidate(own));
        version = next;
    }

    Optional<DivergenceNotice> lastDivergence() {
        return Optional.ofNullable(version).map(Version::divergence);
    }

    Set<PublicKey> senders() {
        return senders;
    }

    /** Null for a wallet without forgotten transactions. */
    @Nullable
    ForgottenSignatures signaturesOf(WalletId wallet) {
        return wallets.get(wallet);
    }

    /** No divergence announces the faucet's forgotten transactions, so they are always read from the database. */
    Set<PublicKey> frequentRecipients(PublicKey sender) {
        return sender.equals(DevelopmentGenesis.faucet()) ? Set.of() : frequent.getOrDefault(sender, Set.of());
    }

    /** Reads the nonces of a sender's forgotten transactions: at once if there are few, and otherwise in the background. */
    CompletableFuture<Set<Long>> noncesOf(BlockHash network, PublicKey sender) {
        int few = ForgottenSignatures.MAX_INLINE;
        Supplier<Set<Long>> read =
                () -> Set.copyOf(store.noncesOf(network, sender).keySet());
        return store.idsOf(network, sender, few + 1).size() > few
                ? nonceReads.add(read)
                : CompletableFuture.completedFuture(read.get());
    }

    /**
     * Resumes a sender's transfers as soon as a search ends. After a failed search they wait for the tracker's next
     * round.
     */
    void resumeAfter(ComparisonPendingException pending, PublicKey sender, Consumer<PublicKey> resume) {
        if (waiting.add(sender)) {
            var _ = pending.work().whenComplete((_, failure) -> {
                waiting.remove(sender);
                if (failure == null) {
                    resume.accept(sender);
                }
            });
        }
    }
}
