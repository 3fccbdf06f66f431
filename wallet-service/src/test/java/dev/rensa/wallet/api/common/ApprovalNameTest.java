package dev.rensa.wallet.api.common;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.wallet.policy.Approval;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ApprovalNameTest {

    @Test
    void shouldPayUnderANameThatNoClientCanTakeBefore() {
        String name = approval(null).transferKey();

        assertThat(name).contains("4711");
        assertThat(name).doesNotMatch(WalletInputs.KEY_PATTERN);
    }

    @Test
    void shouldPayUnderTheNameThatWasAskedFor() {
        assertThat(approval("order-1").transferKey()).isEqualTo("order-1");
    }

    private static Approval approval(@Nullable String key) {
        return new Approval(
                "4711",
                "00".repeat(32),
                "till",
                "{}",
                key,
                "00".repeat(32),
                Approval.WAITING,
                "key:a",
                1,
                null,
                null,
                null,
                false,
                null);
    }
}
