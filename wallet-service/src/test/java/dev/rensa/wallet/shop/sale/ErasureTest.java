package dev.rensa.wallet.shop.sale;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.key.Contact;
import dev.rensa.wallet.key.ContactStore;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.key.WalletName;
import dev.rensa.wallet.shop.customer.Customers;
import dev.rensa.wallet.store.JdbcWalletStore;
import dev.rensa.wallet.store.WalletDatabase;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A customer leaves, and somebody else gets her phone number. */
class ErasureTest {
    private static final WalletName NAME = new WalletName("Keiko Tanaka", "09012345678");

    @TempDir
    Path directory;

    private Cafe cafe;
    private Wallet keiko;

    TestDatabase database(Path home) {
        return TestDatabase.sqlite(home);
    }

    @BeforeEach
    void enrol() {
        cafe = new Cafe(database(directory), directory);
        keiko = enrolled().wallet();
        cafe.shop.carryOut(cafe.issuer, new AssetOperation.Issue(cafe.points.id(), keyOf(keiko), Day.NEVER, 70, ""));
    }

    @AfterEach
    void close() {
        cafe.close();
    }

    @Test
    void shouldLeaveTheNameInNoTable() {
        WalletDatabase database = cafe.shop.wallet.database();
        cafe.shop.wallet.wallets().rename(keiko.id(), 0, "Tanaka's savings");
        new ContactStore(database).put(new Contact("Ms Tanaka", keyOf(keiko), NAME.reference(), true, 1));
        new JdbcWalletStore(database).indexNames();
        assertThat(tablesWithTheName(database)).contains("wallet", "wallet_word", "account", "contact");

        cafe.shop.wallet.wallets().eraseName(keiko.id());

        assertThat(tablesWithTheName(database)).isEmpty();

        assertThat(cafe.shop.lots(keyOf(keiko), cafe.points.id())).containsValue(70L);
    }

    @Test
    void shouldGiveTheReferenceToANewWalletWithoutTheFormerPoints() {
        Set<PublicKey> keys = new HashSet<>(Set.of(keyOf(keiko)));
        Wallet former = keiko;

        for (int times = 0; times < 2; times++) {
            cafe.shop.wallet.wallets().eraseName(former.id());
            Customers.Enrolled next = enrolled();

            assertThat(next.returned()).isFalse();
            assertThat(keys.add(keyOf(next.wallet()))).isTrue();
            assertThat(cafe.shop.customers.keyOf(NAME.reference(), Customers.Origin.ENROLLER))
                    .isEqualTo(keyOf(next.wallet()));
            former = next.wallet();
        }
    }

    private Customers.Enrolled enrolled() {
        return cafe.shop.customers.enrol(NAME, Customers.Origin.ENROLLER, "key:desk");
    }

    private static PublicKey keyOf(Wallet wallet) {
        return wallet.accounts().getFirst().key();
    }

    private static Set<String> tablesWithTheName(WalletDatabase database) {
        String tables = database.isShared()
                ? "SELECT tablename FROM pg_tables WHERE schemaname = current_schema"
                : "SELECT name FROM sqlite_schema WHERE type = 'table'";
        Set<String> found = new HashSet<>();
        for (String table : database.query(tables, row -> row.getString(1))) {
            database.query("SELECT * FROM " + table, row -> {
                for (int column = 1; column <= row.getMetaData().getColumnCount(); column++) {
                    Object value = row.getObject(column);
                    String text = value instanceof byte[] bytes
                            ? new String(bytes, StandardCharsets.UTF_8)
                            : String.valueOf(value);
                    if (text.toLowerCase(Locale.ROOT).contains("tanaka") || text.contains(NAME.reference())) {
                        found.add(table);
                    }
                }
                return true;
            });
        }
        return found;
    }
}
