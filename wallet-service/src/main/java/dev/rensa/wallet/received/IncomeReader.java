package dev.rensa.wallet.received;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.execution.Effect;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.HoldOperation.Take;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.asset.ReceivedAssets;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.received.HoldIncome.Origin;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * Finds the payments to this wallet's accounts in blocks. It looks up recipients in the store, a few hundred at a time.
 * This needs no memory per account and includes accounts that another replica just created.
 */
public final class IncomeReader {

    private final BlockHash network;
    private final LongFunction<Amount> subsidyAt;
    private final Function<AssetId, AssetDefinition> definitions;
    private final ReceivedStore store;
    private final Runnable progress;

    /**
     * Creates a reader.
     *
     * @param subsidyAt new coins of the block at a height
     * @param progress called between queries of the store
     */
    public IncomeReader(
            BlockHash network,
            LongFunction<Amount> subsidyAt,
            Function<AssetId, AssetDefinition> definitions,
            ReceivedStore store,
            Runnable progress) {
        this.definitions = definitions;
        this.network = network;
        this.subsidyAt = subsidyAt;
        this.store = store;
        this.progress = progress;
    }

    /** What these blocks pay to accounts that are known now, in the order of the chain. */
    public List<ReceivedPayment> read(List<Block> blocks) {
        Map<PublicKey, Account> owners = owners(blocks);
        List<ReceivedPayment> received = new ArrayList<>();
        if (!owners.isEmpty()) {
            blocks.forEach(block -> read(block, owners, received));
        }
        return received;
    }

    private Map<PublicKey, Account> owners(List<Block> blocks) {
        Set<PublicKey> paid = new LinkedHashSet<>();
        for (Block block : blocks) {
            paid.add(reward(block).account());
            block.transactions().forEach(each -> paid.addAll(recipients(each)));
        }
        Map<PublicKey, Account> owners = new HashMap<>();

        for (List<PublicKey> keys : paid.stream()
                .gather(Gatherers.windowFixed(ReceivedStore.MAX_KEYS))
                .toList()) {
            progress.run();
            owners.putAll(store.owners(keys));
        }
        return owners;
    }

    private void read(Block block, Map<PublicKey, Account> owners, List<ReceivedPayment> received) {
        Effect.Credit reward = reward(block);
        Account miner = owners.get(reward.account());
        if (miner != null) {
            received.add(ReceivedPayment.reward(
                    network, miner, reward.amount(), place(block, ReceivedPayment.REWARD_POSITION)));
        }
        for (int i = 0; i < block.transactions().size(); i++) {
            ReceivedPayment.Place place = place(block, i);
            switch (block.transactions().get(i)) {
                case CoinTransaction coin ->
                    recipients(coin).stream()
                            .map(owners::get)
                            .filter(Objects::nonNull)
                            .forEach(account -> received.add(ReceivedPayment.payment(network, account, coin, place)));
                case AssetTransaction assets -> {
                    ReceivedAssets.byAccount(assets).forEach((key, operations) -> {
                        Account account = owners.get(key);
                        if (account != null) {
                            received.add(ReceivedPayment.assets(
                                    network, account, assets.sender(), assets(assets, operations), place));
                        }
                    });
                    Account taker = owners.get(assets.sender());
                    if (taker != null) {
                        received.addAll(takenCoins(assets, taker, place));
                    }
                }
            }
        }
    }

    private List<ReceivedPayment> takenCoins(AssetTransaction transaction, Account payee, ReceivedPayment.Place place) {
        List<Take> takes = HoldIncome.takesOfCoins(transaction.operations());
        if (takes.isEmpty()) {
            return List.of();
        }
        Origin origin = store.isWatchOnly(payee.wallet()) ? Origin.WATCHED_TAKE : Origin.TAKE;
        return takes.stream()
                .map(take -> ReceivedPayment.taken(
                        network,
                        payee,
                        take,
                        new HoldIncome(origin, transaction.id(), take.terms().id()),
                        place))
                .toList();
    }

    private ReceivedAssets assets(AssetTransaction transaction, List<AssetOperation> operations) {
        return new ReceivedAssets(
                transaction.id(),
                operations.stream()
                        .flatMap(each -> each.assets().stream())
                        .distinct()
                        .collect(Collectors.toMap(Function.identity(), definitions)),
                operations);
    }

    private Effect.Credit reward(Block block) {
        return Effect.reward(block, subsidyAt.apply(block.height()));
    }

    private static ReceivedPayment.Place place(Block block, int position) {
        return new ReceivedPayment.Place(
                block.hash(), block.height(), block.header().timestampMillis(), position);
    }

    /** Self-payments are not income. */
    private static Set<PublicKey> recipients(Transaction transaction) {
        return switch (transaction) {
            case CoinTransaction coin -> coin.recipient().equals(coin.sender()) ? Set.of() : Set.of(coin.recipient());
            case AssetTransaction assets -> {
                Set<PublicKey> paid =
                        new LinkedHashSet<>(ReceivedAssets.byAccount(assets).keySet());
                HoldIncome.takesOfCoins(assets.operations())
                        .forEach(take -> paid.add(take.terms().payee()));
                yield paid;
            }
        };
    }
}
