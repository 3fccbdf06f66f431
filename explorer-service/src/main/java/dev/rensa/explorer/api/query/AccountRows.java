package dev.rensa.explorer.api.query;

import dev.rensa.explorer.api.view.AccountStatementInfo.StatementRowInfo;
import dev.rensa.explorer.api.view.HoldViews;
import dev.rensa.explorer.index.AccountEntry;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.asset.OperationView;
import dev.rensa.protocol.api.hold.HoldView;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.execution.LotChange;
import dev.rensa.protocol.state.Lot;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.HoldOperation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Turns an account's entries, oldest first, into the rows of a statement, and keeps those of one page. */
final class AccountRows {

    private final String prefix;
    private final PublicKey key;
    private final Optional<AssetDefinition> asset;
    private final Optional<AssetId> assetId;
    private final HoldViews holds;
    private final Deque<Lot> expiries;
    private final List<StatementRowInfo> rows = new ArrayList<>();
    private final long skipped;
    private final int limit;
    private long count;
    private long balance;

    /**
     * Begins with no row.
     *
     * @param expiries the lots that may expire among these rows, by their last days
     * @param skipped number of rows before the page
     * @param limit number of rows that the page can have
     */
    AccountRows(
            String prefix,
            PublicKey key,
            Optional<AssetDefinition> asset,
            long opening,
            List<Lot> expiries,
            HoldViews holds,
            long skipped,
            int limit) {
        this.skipped = skipped;
        this.limit = limit;
        this.holds = holds;
        this.prefix = prefix;
        this.key = key;
        this.asset = asset;
        this.assetId = asset.map(AssetDefinition::id);
        this.balance = opening;
        this.expiries = new ArrayDeque<>(expiries);
    }

    void addGenesis(long timeMillis, long amount) {
        balance += amount;
        if (amount != 0) {
            keep(() -> new StatementRowInfo("genesis", timeMillis, 0L, null, null, "", null, amount, 0, balance, null));
        }
    }

    void add(AccountEntry entry) {
        expireUntil(entry.timestampMillis());
        if (!(entry instanceof AccountEntry.Transfer transfer)) {
            add("reward", entry, null, "", Day.NEVER, entry.changeOf(key), 0);
            return;
        }
        switch (transfer.mined().transaction()) {
            case CoinTransaction coins -> {
                boolean out = coins.sender().equals(key);
                add(
                        AccountReader.kind(entry, key),
                        entry,
                        out ? coins.recipient() : coins.sender(),
                        coins.memo(),
                        Day.NEVER,
                        entry.changeOf(key),
                        out ? coins.fee().mon() : 0);
            }
            case AssetTransaction it -> {
                if (asset.isEmpty() && it.sender().equals(key)) {
                    add(
                            "fee",
                            entry,
                            null,
                            "",
                            Day.NEVER,
                            -it.fee().mon(),
                            it.fee().mon());
                }
                it.operations().forEach(operation -> add(entry, operation, it.sender()));
            }
        }
    }

    /** Adds the expiries up to a time, and returns the page's rows. */
    List<StatementRowInfo> finish(long timeMillis) {
        expireUntil(timeMillis);
        return rows;
    }

    /** The number of all rows so far, also of those before and after the page. */
    long count() {
        return count;
    }

    long balance() {
        return balance;
    }

    private void add(AccountEntry entry, AssetOperation operation, PublicKey sender) {
        if (operation instanceof HoldOperation hold) {
            HoldChanges.of(hold, key, assetId.orElse(AssetId.ZERO)).forEach(change -> add(entry, change));
            return;
        }
        for (LotChange change : LotChange.of(operation, sender)) {
            if (change.holder().equals(key) && assetId.equals(Optional.of(operation.asset()))) {
                PublicKey other = (change.change() < 0
                                ? OperationView.recipientOf(operation)
                                : OperationView.holderOf(operation))
                        .or(() -> OperationView.shopOf(operation))
                        .orElse(sender);
                add(
                        operation.kind().code(),
                        entry,
                        other,
                        operation.memo(),
                        change.lot().lastDay(),
                        change.change(),
                        0);
            }
        }
    }

    private void add(
            String kind,
            AccountEntry entry,
            @Nullable PublicKey other,
            String memo,
            Day lastDay,
            long change,
            long fee) {
        balance += change;
        if (change != 0) {
            keep(() -> new StatementRowInfo(
                    kind,
                    entry.timestampMillis(),
                    entry.height(),
                    transactionOf(entry),
                    other == null ? null : new Address(prefix, other).toString(),
                    memo,
                    lastDay.toText(),
                    change,
                    fee,
                    balance,
                    null));
        }
    }

    /** What a late hold returns to an expired lot expires at once, in a row of its own. */
    private void add(AccountEntry entry, HoldChanges.Row change) {
        add(change.kind(), entry, change, change.amount());
        if (asset.filter(it -> change.lastDay().isBefore(it.dayAt(entry.timestampMillis())))
                .isPresent()) {
            add("expiry", entry, change, -change.amount());
        }
    }

    private void add(String kind, AccountEntry entry, HoldChanges.Row change, long amount) {
        balance += amount;
        keep(() -> new StatementRowInfo(
                kind,
                entry.timestampMillis(),
                entry.height(),
                transactionOf(entry),
                new Address(prefix, change.other()).toString(),
                change.terms().memo(),
                change.lastDay().toText(),
                amount,
                0,
                balance,
                holds.terms(HoldView.of(change.terms(), prefix))));
    }

    private void keep(Supplier<StatementRowInfo> row) {
        if (count++ >= skipped && rows.size() < limit) {
            rows.add(row.get());
        }
    }

    private static @Nullable String transactionOf(AccountEntry entry) {
        return entry instanceof AccountEntry.Transfer it
                ? it.mined().transaction().id().toHex()
                : null;
    }

    private void expireUntil(long timeMillis) {
        while (!expiries.isEmpty() && endOf(expiries.getFirst()) <= timeMillis) {
            Lot lot = expiries.removeFirst();
            balance -= lot.amount();
            keep(() -> new StatementRowInfo(
                    "expiry",
                    endOf(lot) - 1,
                    null,
                    null,
                    null,
                    "",
                    lot.stateKey().lastDay().toText(),
                    -lot.amount(),
                    0,
                    balance,
                    null));
        }
    }

    private long endOf(Lot lot) {
        return asset.orElseThrow().endMillis(lot.stateKey().lastDay());
    }
}
