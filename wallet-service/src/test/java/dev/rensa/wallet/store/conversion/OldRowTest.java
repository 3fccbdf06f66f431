package dev.rensa.wallet.store.conversion;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;

class OldRowTest {

    @Test
    void shouldNotReadAValueOfAnotherTypeAsMissing() {
        OldRow row = new OldRow(Map.of("amount", "xx", "raw", new byte[1]));

        assertThatThrownBy(() -> row.number("amount")).isInstanceOf(ClassCastException.class);
        assertThatThrownBy(() -> row.parsed("raw", String::length)).isInstanceOf(ClassCastException.class);
    }
}
