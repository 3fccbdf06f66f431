package dev.rensa.wallet.store.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.key.WalletQuery;
import dev.rensa.wallet.store.JdbcWalletStore;
import dev.rensa.wallet.store.WalletDatabase;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A search gives the same answer before and after a name is indexed. */
class NameSearchTest {
    private static final List<String> NAMES = List.of(
            "Hanako Yamada",
            "Émile Roux",
            "Ольга Иванова",
            "山田 花子",
            "佐藤太郎",
            "ｽｽﾞｷ ｲﾁﾛｳ",
            "Anne-Marie O'Brien",
            "Οδυσσέας Weiß",
            "김민수",
            "İsmail Işık",
            "مُحَمَّد علي");

    private WalletDatabase database;
    private JdbcWalletStore store;

    TestDatabase database(Path folder) {
        return TestDatabase.sqlite(folder);
    }

    @BeforeEach
    void addCustomers(@TempDir Path folder) {
        database = database(folder).open();
        store = new JdbcWalletStore(database);
        for (int number = 0; number < NAMES.size(); number++) {
            database.update(
                    "INSERT INTO wallet (id, label, reference, created_at) VALUES (?, ?, ?, 1)",
                    "w" + number,
                    NAMES.get(number),
                    "C-" + (1000 + number));
        }
    }

    @Test
    void shouldMatchEachWordInAnyCaseWidthAndScript() {
        List<String> queries = List.of(
                "yamada|YAMADA han|Ｈａｎａｋｏ|c-1000|c1000|1000|Yamada, Hanako",
                "émile|EMILE|roux é",
                "ольга|ИВАНОВА",
                "山田\u3000花子|山田花子|花子",
                "太郎|佐藤 太郎",
                "スズキ|いちろう",
                "marie|obrien|anne-marie",
                "ΟΔΥΣΣΕΑΣ|weiss",
                "민수",
                "ismail|ISIK",
                "محمد|علي");

        for (int round = 0; round < 2; round++) {
            for (int number = 0; number < NAMES.size(); number++) {
                for (String query : queries.get(number).split("\\|", -1)) {
                    assertThat(labels(query)).as(query).containsExactly(NAMES.get(number));
                }
            }
            assertThat(List.of("amada", "yamada roux", "-", "%"))
                    .allMatch(query -> labels(query).isEmpty());
            store.indexNames();
        }
    }

    @Test
    void shouldFollowARenaming() {
        store.indexNames();

        store.rename(new WalletId("w0"), "Hanako Suzuki");

        for (int round = 0; round < 2; round++) {
            assertThat(labels("suzuki")).containsExactly("Hanako Suzuki");
            assertThat(labels("yamada")).isEmpty();
            store.indexNames();
        }
    }

    private List<String> labels(String query) {
        return store.search(new WalletQuery(List.of(), null, null, query, null, 0, 100)).stream()
                .map(Wallet::label)
                .toList();
    }
}
