package dev.rensa.explorer.index;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.execution.Effect;
import dev.rensa.protocol.state.AccountState;
import dev.rensa.protocol.state.StateEntry;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.database.Sql;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a run of blocks changes in accounts, summed up so that each account is written once. The same sums with the
 * opposite sign undo the blocks.
 */
final class AccountChanges {

    /** The columns that are summed, in the order of the fields below. */
    private static final List<String> COLUMNS = List.of(
            "balance",
            "allocated",
            "sent_count",
            "sent_high",
            "sent_low",
            "fees_high",
            "fees_low",
            "received_count",
            "received_high",
            "received_low",
            "mined_count",
            "mined_high",
            "mined_low");

    private static final int BALANCE = 0;
    private static final int ALLOCATED = 1;
    private static final int SENT_COUNT = 2;
    private static final int SENT = 3;
    private static final int FEES = 5;
    private static final int RECEIVED_COUNT = 7;
    private static final int RECEIVED = 8;
    private static final int MINED_COUNT = 10;
    private static final int MINED = 11;

    private static final String ADD = "INSERT INTO account (key, " + String.join(", ", COLUMNS) + ") VALUES (?"
            + ", ?".repeat(COLUMNS.size()) + ") ON CONFLICT (key) DO UPDATE SET "
            + COLUMNS.stream()
                    .map(column -> column + " = account." + column + " + excluded." + column)
                    .collect(Collectors.joining(", "));

    /** Deletes accounts that only the undone blocks used, because a rebuilt index would not contain them. */
    private static final String DELETE_UNUSED = """
        DELETE FROM account
        WHERE key = ? AND sent_count = 0 AND received_count = 0 AND mined_count = 0 AND allocated = 0 AND balance = 0
        """;

    private final Map<PublicKey, long[]> changes = new HashMap<>();

    /**
     * Intermediate sums can overflow 64 bits if transactions are not in chain order. The result is still correct,
     * because it is the difference of two balances.
     */
    void transfer(Transaction transaction) {
        Set<PublicKey> recipients = new HashSet<>();
        for (Effect effect : Effect.of(transaction)) {
            long[] account = of(effect.account());
            account[BALANCE] += effect.changeMon();
            switch (effect) {
                case Effect.Debit debit -> {
                    account[SENT_COUNT]++;
                    add(account, SENT, debit.amount().mon());
                    add(account, FEES, debit.fee().mon());
                }
                case Effect.Credit credit -> {
                    account[RECEIVED_COUNT] += recipients.add(credit.account()) ? 1 : 0;
                    add(account, RECEIVED, credit.amount().mon());
                }
            }
        }
    }

    /** The accounts of a checkpoint. What they have sent and received before it is unknown. */
    static AccountChanges opening(List<StateEntry> entries) {
        AccountChanges opening = new AccountChanges();
        for (StateEntry entry : entries) {
            if (entry instanceof AccountState state) {
                long[] account = opening.of(state.key());
                account[BALANCE] = state.balance().mon();
                account[SENT_COUNT] = state.nextNonce();
            }
        }
        return opening;
    }

    void mined(PublicKey miner, long reward) {
        long[] account = of(miner);
        account[BALANCE] += reward;
        account[MINED_COUNT]++;
        add(account, MINED, reward);
    }

    void allocated(PublicKey key, long amount) {
        long[] account = of(key);
        account[BALANCE] += amount;
        account[ALLOCATED] += amount;
    }

    /** Adds to a sum that is kept in two halves; see the schema. */
    private static void add(long[] account, int high, long amount) {
        account[high] += WideSum.high(amount);
        account[high + 1] += WideSum.low(amount);
    }

    void add(Sql sql) throws SQLException {
        write(sql, 1);
    }

    void undo(Sql sql) throws SQLException {
        write(sql, -1);
        sql.batch(DELETE_UNUSED, changes.keySet(), key -> Sql.values(key.toBytes()));
    }

    private void write(Sql sql, int sign) throws SQLException {
        sql.batch(
                ADD,
                changes.entrySet(),
                change -> Sql.values(
                        change.getKey().toBytes(),
                        Arrays.stream(change.getValue())
                                .mapToObj(sum -> sign * sum)
                                .toList()));
    }

    private long[] of(PublicKey key) {
        return changes.computeIfAbsent(key, _ -> new long[COLUMNS.size()]);
    }
}
