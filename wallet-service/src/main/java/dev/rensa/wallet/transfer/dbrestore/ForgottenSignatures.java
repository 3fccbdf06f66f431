package dev.rensa.wallet.transfer.dbrestore;

import dev.rensa.protocol.crypto.AuxiliaryCheck;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.limit.RateLimitedLog;
import dev.rensa.service.progress.Dependency;
import dev.rensa.service.progress.Task;
import dev.rensa.service.progress.Wait;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.transfer.BackgroundQueue;
import dev.rensa.wallet.transfer.Counterparties;
import dev.rensa.wallet.transfer.writer.Signer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Finds the forgotten transactions of one wallet that were signed with a given mark. A mark cannot be read from a
 * signature, but only tested against it, so each search tests all candidates. The writer thread owns this object, and
 * passes long searches to the wallet's own background queues.
 */
final class ForgottenSignatures {

    /** The most signatures that the writer tests itself. They cost about as much as signing twice. */
    static final int MAX_INLINE = 256;

    /** The size of the cache of search results. The lines of the largest payout must fit. */
    private static final int MAX_CACHED_RESULTS = 20_000;

    /** The most queued searches, which are some seconds of work. In a longer queue, requests would time out first. */
    private static final int MAX_QUEUED = 256;

    private static final Wait SEARCH =
            new Wait(Dependency.PROCESS, "a request is being compared with payments that the database has lost");

    private static final Wait FAILED_LOAD =
            new Wait(Dependency.PROCESS, "the payments that the database has lost cannot be read; the log says why");

    /** Transactions that one query loads. */
    private static final int PAGE = 500;

    /** The number of hash buckets for recipients. One list per recipient would double the memory. */
    private static final int GROUPS = 4_096;

    private static final RateLimitedLog LOG = new RateLimitedLog(Logger.getLogger(ForgottenSignatures.class), 1);

    private final BlockHash network;
    private final ForgottenStore store;
    private final Signer signer;
    private final Task task;
    private final Deque<CompletableFuture<?>> queued = new ArrayDeque<>();

    /** Used in turn. Two threads double the rate of a wallet, and leave further cores to other wallets. */
    private final List<BackgroundQueue> background;

    private List<Account> accounts = List.of();
    private boolean isOutdated = true;
    private Snapshot latest = new Snapshot(Map.of());
    private CompletableFuture<Snapshot> loading = CompletableFuture.completedFuture(latest);

    /** Incomplete from a failed load until the next successful load. */
    private CompletableFuture<Boolean> repair = CompletableFuture.completedFuture(true);

    /** The cache of results for {@link #latest}, oldest first. */
    private final LinkedHashMap<Query, CompletableFuture<List<Signed>>> results = new LinkedHashMap<>();

    /** The signature of a forgotten transaction. {@code party} is only the hash code of the counterparty. */
    private record Signed(TransactionId id, int party, AuxiliaryCheck.Fingerprint fingerprint) {}

    /** A search for a mark in one group of recipients, or without a group in all signatures. */
    private record Query(Hash mark, @Nullable Integer group) {}

    /** The signatures at one moment. A snapshot is immutable, so it keeps transactions that were recognised since. */
    private static final class Snapshot {

        final Map<Account, List<Signed>> all;
        final Map<Integer, Map<Account, List<Signed>>> groups = new HashMap<>();

        Snapshot(Map<Account, List<Signed>> all) {
            this.all = all;
            all.forEach((account, own) ->
                    own.forEach(each -> groups.computeIfAbsent(groupOf(each.party()), _ -> HashMap.newHashMap(1))
                            .computeIfAbsent(account, _ -> new ArrayList<>(1))
                            .add(each)));
        }

        Map<Account, List<Signed>> of(@Nullable Integer group) {
            return group == null ? all : groups.getOrDefault(group, Map.of());
        }
    }

    ForgottenSignatures(BlockHash network, ForgottenStore store, Signer signer, Executor executor, Task task) {
        this.task = task;
        this.network = network;
        this.store = store;
        this.signer = signer;
        this.background = Arrays.asList(new BackgroundQueue(executor), new BackgroundQueue(executor));
    }

    /** Transactions may have been added. Every later result is from a read that begins after this call. */
    void invalidate(List<Account> senders) {
        accounts = senders;
        isOutdated = true;
    }

    /** Retries a failed load, and reports the failure until a load succeeds. Requests are refused meanwhile. */
    void repeatFailedLoad() {
        if (loading.isCompletedExceptionally()) {
            if (repair.isDone()) {
                repair = new CompletableFuture<>();
                task.watch(repair, FAILED_LOAD);
            }
            List<Account> senders = accounts;
            Snapshot earlier = latest;
            loading = inBackground(() -> load(senders, earlier));
        } else if (loading.isDone()) {
            endReport();
        }
    }

    void endReport() {
        repair.complete(true);
    }

    /** Throws like {@link Signer} if a key is unavailable. */
    List<Transaction> signedWith(Hash mark) throws ComparisonPendingException {
        requireCurrent();
        return read(answer(new Query(mark, null)).stream());
    }

    /**
     * Searches only the transactions with one counterparty.
     *
     * @param needsAllLater whether the caller will ask for all transactions too, so that one long search serves both
     */
    List<Transaction> signedWith(Hash mark, PublicKey party, boolean needsAllLater) throws ComparisonPendingException {
        requireCurrent();
        int code = party.hashCode();
        Integer group = needsAllLater && isLong(latest.of(groupOf(code))) ? null : groupOf(code);
        return read(answer(new Query(mark, group)).stream().filter(each -> each.party() == code));
    }

    private static int groupOf(int party) {
        return Math.floorMod(party, GROUPS);
    }

    private static boolean isLong(Map<Account, List<Signed>> signatures) {
        return signatures.values().stream().mapToInt(List::size).sum() > MAX_INLINE;
    }

    private List<Transaction> read(Stream<Signed> found) {
        List<TransactionId> ids = found.map(Signed::id).toList();
        return ids.isEmpty() ? List.of() : store.byId(network, ids);
    }

    private List<Signed> answer(Query query) throws ComparisonPendingException {
        Map<Account, List<Signed>> signatures = latest.of(query.group());
        if (!isLong(signatures)) {
            return tryMark(query.mark(), signatures);
        }
        CompletableFuture<List<Signed>> result = results.get(query);
        if (result == null || result.isCompletedExceptionally()) {
            queued.removeIf(CompletableFuture::isDone);
            if (queued.size() >= MAX_QUEUED) {
                requireDone(queued.getLast());
            }
            if (results.size() >= MAX_CACHED_RESULTS) {
                requireDone(results.firstEntry().getValue());
                results.pollFirstEntry();
            }
            result = inBackground(() -> tryMark(query.mark(), signatures));
            results.put(query, result);
            queued.add(result);
        }
        requireDone(result);
        return BackgroundQueue.resultOf(result);
    }

    /** On any thread. */
    private List<Signed> tryMark(Hash mark, Map<Account, List<Signed>> signatures) {
        List<Signed> found = new ArrayList<>();
        signatures.forEach((account, own) -> {
            try (AuxiliaryCheck check = signer.checkFor(account)) {
                found.addAll(check.madeWith(mark.toBytes(), own, Signed::fingerprint));
            }
        });
        return List.copyOf(found);
    }

    private void requireCurrent() throws ComparisonPendingException {
        requireDone(loading);
        boolean hasFailed = loading.isCompletedExceptionally();
        if (isOutdated || hasFailed) {
            Snapshot earlier = hasFailed ? latest : loading.join();
            List<Account> senders = accounts;
            loading = hasMany()
                    ? inBackground(() -> load(senders, earlier))
                    : CompletableFuture.completedFuture(load(senders, earlier));
            isOutdated = false;
            requireDone(loading);
        }
        Snapshot loaded = BackgroundQueue.resultOf(loading);
        if (!loaded.equals(latest)) {
            latest = loaded;
            results.clear();
        }
    }

    private boolean hasMany() {
        int count = 0;
        for (int i = 0; i < accounts.size() && count <= MAX_INLINE; i++) {
            count += store.idsOf(network, accounts.get(i).key(), MAX_INLINE + 1).size();
        }
        return count > MAX_INLINE;
    }

    /** Returns the earlier snapshot if no transaction was added, so that cached results stay valid. On any thread. */
    private Snapshot load(List<Account> senders, Snapshot earlier) {
        Map<Account, List<Signed>> all = new HashMap<>();
        boolean hasGrown = !earlier.all.keySet().equals(Set.copyOf(senders));
        for (Account sender : senders) {
            try (AuxiliaryCheck check = signer.checkFor(sender)) {
                Set<TransactionId> missing = new LinkedHashSet<>(store.idsOf(network, sender.key(), Integer.MAX_VALUE));
                List<Signed> own = new ArrayList<>(earlier.all.getOrDefault(sender, List.of()));
                own.removeIf(each -> !missing.contains(each.id()));
                own.forEach(each -> missing.remove(each.id()));
                missing.stream()
                        .gather(Gatherers.windowFixed(PAGE))
                        .flatMap(page -> store.byId(network, page).stream())
                        .forEach(each -> own.add(new Signed(
                                each.id(),
                                Counterparties.first(each).hashCode(),
                                check.fingerprint(each.signedMessage(network), each.signature()))));
                hasGrown |= !missing.isEmpty();
                all.put(sender, own);
            }
        }
        return hasGrown ? new Snapshot(all) : earlier;
    }

    /** The next query retries failed work. */
    private <T> CompletableFuture<T> inBackground(Supplier<T> work) {
        Collections.rotate(background, 1);
        CompletableFuture<T> result = background.getFirst().add(() -> {
            try {
                return work.get();
            } catch (RuntimeException e) {
                LOG.warn(() -> "could not compare a request with forgotten payments: " + e);
                throw e;
            }
        });
        task.watch(result, SEARCH);
        return result;
    }

    private static void requireDone(CompletableFuture<?> work) throws ComparisonPendingException {
        if (!work.isDone()) {
            throw new ComparisonPendingException(work);
        }
    }
}
