package dev.rensa.service.origin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class AdminKeyTest {

    @Test
    void shouldAcceptAKeyWhoseSettingHasALineEnd() {
        assertThat(new AdminKey(Optional.of("secret\n"), "admin-key").matches("secret"))
                .isTrue();
    }

    @Test
    void shouldAdmitNobodyWithABlankKey() {
        assertThat(new AdminKey(Optional.of("\n"), "admin-key").matches("")).isFalse();
    }
}
