package dev.rensa.protocol.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Signature;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** R-A1 and R-A2: what is refused without a state. */
class AssetFormTest {
    private static final Signature SIGNATURE = Signature.of(new byte[Signature.LENGTH], 0);

    @ParameterizedTest
    @CsvSource({
        "point,n,0,0",
        "1UP,n,0,0",
        "ABCDEFGHIJKLM,n,0,0",
        "A,'',0,0",
        "A,'a\tb',0,0",
        "A,n,9,0",
        "A,n,0,841",
        "A,n,0,-721"
    })
    void shouldRefuseADefinitionOutOfBounds(String symbol, String name, int decimals, int offset) {
        assertRefused(
                () -> new AssetDefinition(PublicKey.ZERO, symbol, name, decimals, offset, 0, Set.of()),
                "invalid-definition");
    }

    @Test
    void shouldConvertQuantitiesExactly() {
        AssetDefinition gift = new AssetDefinition(PublicKey.ZERO, "GIFT", "n", 2, 0, 0, Set.of());

        assertThat(gift.toUnits(new BigDecimal("1.500"))).isEqualTo(150);
        assertThat(gift.format(1_000)).isEqualTo("10 GIFT");
        assertRefused(() -> gift.toUnits(new BigDecimal("1.505")), "too-many-decimals");
        assertRefused(() -> gift.toUnits(new BigDecimal("92233720368547758.08")), "amount-out-of-range");
        assertRefused(() -> gift.toUnits(new BigDecimal("100e2147483647")), "amount-out-of-range");
    }

    @Test
    void shouldHoldAHundredOfTheLargestOperationsAndNoMore() {
        AssetOperation largest = new AssetOperation.Define(
                new AssetDefinition(PublicKey.ZERO, "ABCDEFGHIJKL", "n".repeat(100), 8, -720, 1, Set.of()),
                "m".repeat(256));

        AssetTransaction full = body(Collections.nCopies(100, largest)).withSignature(SIGNATURE);

        assertThat(full.size()).isEqualTo(Transaction.LARGEST_BYTES).isEqualTo(42_027);
        assertThat(Transaction.sizeAt(full.toBytes(), 0)).hasValue(full.size());
        assertThat(body(List.of()).withSignature(SIGNATURE).size()).isEqualTo(Transaction.SMALLEST_BYTES);
        assertRefused(() -> body(Collections.nCopies(101, largest)), "size-limit");
    }

    @Test
    void shouldNameTheOperationWithoutAnAmount() {
        AssetBody body = body(List.of(
                new AssetOperation.Issue(AssetId.ZERO, PublicKey.ZERO, Day.NEVER, 1, ""),
                new AssetOperation.Issue(AssetId.ZERO, PublicKey.ZERO, Day.NEVER, 0, "")));

        assertRefused(() -> body.withSignature(SIGNATURE), "amount-not-positive: operation 1");
    }

    private static AssetBody body(List<AssetOperation> operations) {
        return AssetBody.of(1, PublicKey.ZERO, 0, operations);
    }

    private static void assertRefused(Supplier<?> step, String reason) {
        assertThatThrownBy(step::get)
                .isInstanceOfSatisfying(
                        MalformedException.class,
                        e -> assertThat(e.rejection().toString()).startsWith(reason));
    }
}
