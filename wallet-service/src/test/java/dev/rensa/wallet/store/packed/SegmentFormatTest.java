package dev.rensa.wallet.store.packed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SegmentFormatTest {
    private static final String FROZEN =
            "eJzj4EnMzS/NK2HgyE3NzWdgyUxhEMkvSC1KLMnMzytmYOFKTiwtTmVgK04tZGBgUOBCAwwMa5iYGP/9hwJGJoFnm1c8m9au"
                    + "YMAnZBJWMWvPPT4FRydnF1c3LkZl1/ROHoUP82c0KHDcW7vvPQMDEzYDGViYRIoz0/NSUxQSixWwKGC8QYQKoFu50QADwwNG"
                    + "Jsb/CLeCHYCpipmDgZGJGdUOTFXorsCqggEAO8BKMg==";

    private static final List<PackedPayment> PAYMENTS = List.of(
            payment(
                    "0a".repeat(16),
                    Map.of("memo", "注文 0123456789abcde ABCDEF0123456789 😀 deadbeef", "amount", Long.MAX_VALUE)),
            payment("0b".repeat(16), Map.of("memo", "", "amount", Long.MIN_VALUE, "operations", "AAECAw==")));

    private static PackedPayment payment(String id, Map<String, Object> values) {
        PackedRow event = new PackedRow(Map.of("seq", 300L, "cause", "signed as " + id));
        return new PackedPayment(
                PaymentKind.TRANSFER, new PackedRow(values).with(Map.of("id", id)), List.of(event, event), List.of());
    }

    @Test
    void shouldReadWhatItWritesAndWhatItHasEverWritten() throws IOException {
        for (byte[] segment :
                List.of(SegmentFormat.encode(PAYMENTS), Base64.getDecoder().decode(FROZEN))) {
            assertThat(SegmentFormat.decode(PaymentKind.TRANSFER, segment, _ -> true))
                    .isEqualTo(PAYMENTS);
        }
        assertThat(PackedPayment.fingerprint("abc")).isEqualTo(0xba7816bf8f01cfeaL);
    }

    @Test
    void shouldRefuseADamagedSegment() {
        byte[] segment = SegmentFormat.encode(PAYMENTS);
        segment[segment.length / 2] ^= 1;

        assertThatThrownBy(() -> SegmentFormat.decode(PaymentKind.TRANSFER, segment, _ -> true))
                .isInstanceOf(IOException.class);
    }
}
