package dev.rensa.wallet.store.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.wallet.fixture.Packing;
import dev.rensa.wallet.store.WalletDatabase;
import org.junit.jupiter.api.Tag;

/** The same lookups when nearly all payments are packed. */
@Tag("postgres")
@Tag("long")
class PostgresPackedSearchTest extends PostgresSearchTest {

    @Override
    void prepare(WalletDatabase filled) {
        Packing.finish(filled);
        assertThat(filled.number("SELECT COUNT(*) FROM transfer")).isLessThan(ROWS / 100);
        assertThat(filled.number("SELECT COUNT(*) FROM received_payment")).isLessThan(ROWS / 100);
    }
}
