package dev.rensa.wallet.store.limit;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.service.batch.SharedReads;
import dev.rensa.service.database.Database;
import dev.rensa.wallet.transfer.RequestLoad;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads what a daily limit has counted. All sales ask for their issuer, so they share a statement. Thread-safe. */
public final class SpentReads {

    private record Limit(String wallet, @Nullable AssetId asset) {}

    private record Question(Limit limit, long sinceMillis) {}

    private final Database database;
    private final SharedReads<Question, Long> shared;

    public SpentReads(Database database) {
        this.database = database;
        this.shared = new SharedReads<>(RequestLoad.MAX_REQUESTS, this::readAll);
    }

    /** What is counted after a time, or after the slightly later time of a concurrent caller. */
    public long read(String wallet, @Nullable AssetId asset, long sinceMillis) {
        return database.isShared() && !database.isEnclosed()
                ? Database.await(shared, new Question(new Limit(wallet, asset), sinceMillis))
                        .orElseThrow()
                : SpentSums.read(database, wallet, asset, sinceMillis);
    }

    private Map<Question, Long> readAll(List<Question> questions) {
        Map<Question, Long> sums = new HashMap<>();
        questions.stream().collect(Collectors.groupingBy(Question::limit)).forEach((limit, alike) -> {
            long since = alike.stream().mapToLong(Question::sinceMillis).max().orElseThrow();
            long sum = SpentSums.read(database, limit.wallet(), limit.asset(), since);
            alike.forEach(each -> sums.put(each, sum));
        });
        return sums;
    }
}
