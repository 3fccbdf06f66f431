package dev.rensa.explorer.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.explorer.api.view.HoldInfo;
import dev.rensa.explorer.api.view.OperationInfo;
import dev.rensa.explorer.api.view.TransactionInfo;
import dev.rensa.explorer.api.view.TransactionTrace;
import java.util.List;
import org.junit.jupiter.api.Test;

class OperationDigestTest {

    private static final String MARKED = "4712 " + "9f".repeat(16);
    private static final OperationInfo REFUND = operation("refund", null, "customer", 120L, MARKED);
    private static final OperationInfo ADMISSION = operation("admit", "customer", null, null, "");

    @Test
    void shouldShowARefundAndItsTakeBackAsOne() {
        assertThat(AssetFormats.digest(with(operation("revoke", "customer", null, 5L, MARKED), REFUND)))
                .isEqualTo(new OperationDigest(
                        REFUND,
                        0,
                        List.of(new OperationDigest.Sum("120", "POINT"), new OperationDigest.Sum("−5", "POINT")),
                        "4712",
                        false));
    }

    @Test
    void shouldLetNoMemoHideAnotherMovement() {
        OperationInfo reclaim = operation("reclaim", "customer", "issuer", 900L, MARKED);
        OperationInfo ofAnother = operation("revoke", "another", null, 5L, MARKED);

        assertThat(AssetFormats.digest(with(ADMISSION, reclaim)).first()).isEqualTo(reclaim);
        assertThat(AssetFormats.digest(with(ofAnother, REFUND)).more()).isOne();
    }

    @Test
    void shouldCallAReplacementPaidOnlyIfItMovesAnAmount() {
        assertThat(new TransactionTrace(null, null, true, "", with(ADMISSION)).replacementPaysNobody())
                .isTrue();
        assertThat(new TransactionTrace(null, null, true, "", with(REFUND)).replacementPaysNobody())
                .isFalse();
    }

    @Test
    void shouldFindThePendingTakeThatReturnsCoinsAndCallItPaid() {
        HoldInfo.LegInfo coins = new HoldInfo.LegInfo(null, "RNS", 8, null, 300, null);
        HoldInfo.HoldTermsInfo terms = new HoldInfo.HoldTermsInfo("", "guest", "hotel", coins, null, 0, "");
        OperationInfo placed = onHold("hold", terms, null);
        OperationInfo part = onHold("take", terms, 240L);

        assertThat(List.of(placed, part, onHold("take", terms, 300L), onHold("release", terms, null)))
                .allMatch(it -> it.names("guest") && it.names("hotel"))
                .map(it -> it.paysCoinsToPayer("guest"))
                .containsExactly(false, true, false, true);
        assertThat(new TransactionTrace(null, null, true, "", with(part)).replacementPaysNobody())
                .isFalse();
        assertThat(new TransactionTrace(null, null, true, "", with(placed)).replacementReserves())
                .isTrue();
    }

    private static OperationInfo onHold(String kind, HoldInfo.HoldTermsInfo terms, Long taken) {
        return new OperationInfo(
                kind, "0", null, null, null, null, null, null, null, null, null, null, "", null, null, terms, taken);
    }

    private static TransactionInfo with(OperationInfo... operations) {
        return new TransactionInfo(
                "", "issuer", 0, "issuer", 0, 0, 0, "", "", 0, null, 2, List.of(operations), null, null);
    }

    private static OperationInfo operation(String kind, String holder, String recipient, Long amount, String memo) {
        return new OperationInfo(
                kind, "a", "POINT", 0, holder, recipient, null, amount, null, null, null, null, memo, null, null, null,
                null);
    }
}
