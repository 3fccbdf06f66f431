package dev.rensa.protocol.receipt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.protocol.AssetVectors;
import dev.rensa.protocol.HoldVectors;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.AssetTotals;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Signature;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.OperationKind;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AssetReceiptTest {
    private static final Genesis GENESIS = AssetVectors.genesis("genesis");
    private static final String PAYMENT = AssetVectors.text("payment");
    private static final String POINT = PAYMENT.replaceAll(".*\"definitions\":\\[(.*)]}", "$1");

    @ParameterizedTest
    @CsvSource({
        "payment,genesis,2",
        "statement,genesis,2",
        "all-operations,genesis,2",
        "copy-payment,copy-genesis,2",
        "reversals,genesis,3",
        "reversal-statement,reversal-genesis,3"
    })
    void shouldVerifyAFrozenReceiptAndWriteItAgain(String name, String network, int rules)
            throws InvalidReceiptException {
        Receipt receipt = AssetVectors.receipt(name);
        AssetTransaction transaction = (AssetTransaction) receipt.transaction();

        assertThat(receipt.verify(AssetVectors.genesis(network)).version()).isEqualTo(rules);
        assertThat(receipt.toDocument().toJson()).isEqualTo(AssetVectors.text(name));
        assertThat(transaction.body().withSignature(transaction.signature())).isEqualTo(transaction);
    }

    @Test
    void shouldHaveAFrozenExampleOfEveryOperation() throws InvalidReceiptException {
        List<AssetOperation> all = new ArrayList<>();
        for (String name : List.of("all-operations", "reversals")) {
            all.addAll(((AssetTransaction) AssetVectors.receipt(name).transaction()).operations());
        }
        for (String name : List.of("hold", "exchange", "release")) {
            all.addAll(HoldVectors.transaction(name).operations());
        }

        assertThat(all).extracting(AssetOperation::kind).contains(OperationKind.values());
    }

    @Test
    void shouldRefuseDefinitionsThatAreForgedMissingOrAdditional() {
        String withTwoDecimals = POINT.replace("7300021c", "7302021c");

        for (String definitions : List.of(withTwoDecimals, "", POINT + "," + POINT)) {
            assertRefused(PAYMENT.replace(POINT, definitions), "its definitions are not those");
        }
    }

    @Test
    void shouldRefuseAVersionThatDoesNotFitItsContent() {
        String without = PAYMENT.replace(",\"definitions\":[" + POINT + "]", "");

        assertRefused(without, "must have the field definitions");
        assertRefused(without.replace("\"receipt\":2", "\"receipt\":1"), "not that of its transaction");
        assertRefused(PAYMENT.replace("\"receipt\":2", "\"receipt\":3"), "only versions 1 and 2");
        assertRefused(PAYMENT.replace(POINT, "null"), "not the JSON of a receipt");
        assertRefused(AssetVectors.text("invalid-under-rules-1"), "have no assets");
        assertRefused(AssetVectors.text("invalid-under-rules-2"), "lack one of its operations");
    }

    @Test
    void shouldFindPeriodsOnlyBetweenDifferentDaysOfOneAsset() {
        AssetId other = AssetId.fromHex("01".repeat(32));
        List<AssetOperation> operations = List.of(
                new AssetOperation.Certify(AssetId.ZERO, new Day(20), AssetTotals.of(90, 30, 7), ""),
                new AssetOperation.Certify(other, new Day(15), AssetTotals.ZERO, ""),
                new AssetOperation.Certify(AssetId.ZERO, new Day(10), AssetTotals.of(50, 10, 2), ""),
                new AssetOperation.Certify(AssetId.ZERO, new Day(20), AssetTotals.of(90, 30, 7), ""));
        AssetTransaction transaction =
                AssetBody.of(1, PublicKey.ZERO, 0, operations).withSignature(Signature.of(new byte[64], 0));

        assertThat(CertifiedPeriod.of(transaction))
                .containsExactly(new CertifiedPeriod(AssetId.ZERO, new Day(11), new Day(20), 38, 40, 20, 5, 53));
    }

    private static void assertRefused(String json, String why) {
        assertThatThrownBy(() -> Receipt.parse(json).verify(GENESIS))
                .isInstanceOf(InvalidReceiptException.class)
                .hasMessageContaining(why);
    }
}
