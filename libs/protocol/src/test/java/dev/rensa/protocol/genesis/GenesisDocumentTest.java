package dev.rensa.protocol.genesis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GenesisDocumentTest {

    @Test
    void shouldReadBackWhatItWrites() {
        Genesis genesis = DevelopmentGenesis.get();

        Genesis again = GenesisDocument.parse(GenesisDocument.of(genesis).toJson());

        assertThat(again).isEqualTo(genesis);
        assertThat(again.networkHash()).isEqualTo(genesis.networkHash());
    }

    @Test
    void shouldRefuseAFieldItDoesNotKnow() {
        String json = GenesisDocument.of(DevelopmentGenesis.get())
                .toJson()
                .replace("\"subsidy\"", "\"subsidi\" : 1, \"subsidy\"");

        assertThatThrownBy(() -> GenesisDocument.parse(json))
                .isInstanceOf(InvalidGenesisException.class)
                .hasMessageContaining("subsidi");
    }

    @Test
    void shouldRefuseAMissingField() {
        String json = GenesisDocument.of(DevelopmentGenesis.get()).toJson().replaceFirst("\"minimumFee\" : 0,", "");

        assertThatThrownBy(() -> GenesisDocument.parse(json))
                .isInstanceOf(InvalidGenesisException.class)
                .hasMessageContaining("minimumFee");
    }

    @Test
    void shouldRefuseMoreCoinsThanCanBeCounted() {
        String json = GenesisDocument.of(DevelopmentGenesis.get())
                .toJson()
                .replaceFirst("\"halvingInterval\" : \\d+", "\"halvingInterval\" : 50000000000");

        assertThatThrownBy(() -> GenesisDocument.parse(json))
                .isInstanceOf(InvalidGenesisException.class)
                .hasMessageContaining("2^63 - 1");
    }

    @Test
    void shouldRefuseAnAllocationToWhatIsNoAddress() {
        String json = GenesisDocument.of(DevelopmentGenesis.get())
                .toJson()
                .replaceFirst("\"address\" : \"rns1p", "\"address\" : \"rns1Q");

        assertThatThrownBy(() -> GenesisDocument.parse(json)).isInstanceOf(InvalidGenesisException.class);
    }

    @Test
    void shouldRefuseAnAllocationThatIsNull() {
        String json = GenesisDocument.of(DevelopmentGenesis.get()).toJson().replaceFirst("\\[ \\{[^}]*}", "[ null");

        assertThatThrownBy(() -> GenesisDocument.parse(json))
                .isInstanceOf(InvalidGenesisException.class)
                .hasMessageContaining("an allocation is null");
    }

    /** Written by hand: a field a line, in the order of the document. */
    private static final String BY_HAND = """
            {
              "name": "A network",
              "addressPrefix": "rns",
              "coinSymbol": "RNS",
              "timestampMillis": 1767225600000,
              "easiestTargetBits": "1f00a7c5",
              "initialTargetBits": "1e37ec8e",
              "retargeting": "asert",
              "spacingMillis": 5000,
              "halfLifeMillis": 600000,
              "subsidy": 100000000,
              "halvingInterval": 6307200,
              "checkpointInterval": 100,
              "maxBlockBytes": 4194304,
              "minimumFee": 0,
              "allocations": [
                {"address": "rns1p5az389tn2d5l9mxleq5upam5az80zvpaledj7pxm42es556alhtqd0av5m",
                 "amount": 5}
              ]
            }
            """;

    /** A missing or repeated field must not silently create a different network. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '\'',
            value = {
                "subsidy\": 100000000 | subsidy\": null | line 11: `subsidy` is null",
                "subsidy\": 100000000 | subsidy\": \"\" | line 11: `subsidy` must be a whole number",
                "subsidy\": 100000000 | subsidy\": \" \" | line 11: `subsidy` must be a whole number",
                "subsidy\": 100000000 | subsidy\": 100000000.5 | line 11: `subsidy` must be a whole number",
                "subsidy\": 100000000 | subsidy\": 1e8 | line 11: `subsidy` must be a whole number",
                "subsidy\": 100000000 | subsidy\": \"1.0\" | line 11: `subsidy` must be a whole number",
                "subsidy\": 100000000 | subsidy\": true | line 11: `subsidy` must be a whole number",
                "subsidy\": 100000000 | subsidy\": [5] | line 11: `subsidy` must be a whole number",
                "subsidy\": 100000000 | subsidy\": {} | line 11: `subsidy` must be a whole number",
                "subsidy\": 100000000 | subsidy\": 99999999999999999999 | line 11: `subsidy` is too large a number",
                "subsidy\": 100000000 | subsidy\": -1 | line 11: `subsidy`",
                "subsidy\": 100000000 | subsidy\": 5, \"subsidy\": 6 | line 11: `subsidy` is given twice",
                "subsidy\": 100000000 | Subsidy\": 100000000 | line 11: `Subsidy` is not a field",
                "minimumFee\": 0 | minimumFee\": null | line 15: `minimumFee` is null",
                "maxBlockBytes\": 4194304 | maxBlockBytes\": null | line 14: `maxBlockBytes` is null",
                "maxBlockBytes\": 4194304 | maxBlockBytes\": \"\" | line 14: `maxBlockBytes` must be a whole number",
                "maxBlockBytes\": 4194304 | maxBlockBytes\": 4 | line 14: `maxBlockBytes` must be 423 to",
                "timestampMillis\": 1767225600000 | timestampMillis\": \"2026-01-01\" | line 5: `timestampMillis` must be a whole",
                "name\": \"A network\" | name\": null | line 2: `name` is null",
                "name\": \"A network\" | name\": \"\" | line 2: `name` must have 1 to 64",
                "name\": \"A network\" | name\": [\"a\"] | line 2: `name` must be a string",
                "\"name\": \"A network\", | '' | line 20: missing: `name`",
                "1f00a7c5 | 1f00 | line 6: `easiestTargetBits`: a compact target has eight hexadecimal digits",
                "1e37ec8e | 1e37ec8g | line 7: `initialTargetBits`",
                "1e37ec8e | 2000ffff | line 7: `initialTargetBits` must not be easier",
                "asert | asrt | line 8: `retargeting` must be `none` or `asert`",
                "\"amount\": 5 | \"amount\": null | line 18: `amount` is null",
                "\"amount\": 5 | \"amount\": \"\" | line 18: `allocations[0].amount` must be a whole number",
                "\"amount\": 5 | \"amount\": 0 | line 18: `allocations[0].amount`: an allocation must be at least 1 mon",
                "\"amount\": 5 | \"amount\": 5, \"amount\": 6 | line 18: `amount` is given twice",
                "\"amount\": 5 | \"amount\": 5, \"memo\": 6 | line 18: `memo` is not a field",
                "rns1p5az | rns1p5aq | line 17: `allocations[0].address`"
            })
    void shouldRefuseATypoAndNameItsLine(String right, String typo, String message) {
        assertThat(BY_HAND).contains(right);

        assertThatThrownBy(() -> GenesisDocument.parse(BY_HAND.replace(right, typo)))
                .isInstanceOf(InvalidGenesisException.class)
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"\"", "{}", "5", "null", "[5]", "[\"\"]", "[[]]"})
    void shouldRefuseAllocationsThatAreNoList(String allocations) {
        String json = BY_HAND.substring(0, BY_HAND.indexOf('[')) + allocations + "}";

        assertThatThrownBy(() -> GenesisDocument.parse(json))
                .isInstanceOf(InvalidGenesisException.class)
                .hasMessageContaining("allocations");
    }

    @ParameterizedTest
    @ValueSource(strings = {"x", "{}", ",", "null"})
    void shouldRefuseTextAfterTheDocument(String rest) {
        assertThatThrownBy(() -> GenesisDocument.parse(BY_HAND + rest))
                .isInstanceOf(InvalidGenesisException.class)
                .hasMessageStartingWith("line 21: ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "5", "[]", "{", "\"text\""})
    void shouldRefuseWhatIsNoDocument(String json) {
        assertThatThrownBy(() -> GenesisDocument.parse(json)).isInstanceOf(InvalidGenesisException.class);
    }

    @Test
    void shouldNameBothAllocationsOfAnAccount() {
        String one = BY_HAND.substring(BY_HAND.indexOf("{\"address"), BY_HAND.lastIndexOf("]"));

        assertThatThrownBy(() -> GenesisDocument.parse(BY_HAND.replace(one, one + "," + one)))
                .hasMessageContaining("line 19: `allocations[1]` is for the same account as `allocations[0]`");
    }

    /** Such documents name the same networks as before: what they say is what they mean. */
    @Test
    void shouldKeepReadingNumbersInQuotesAndNamesOfDigits() {
        Genesis plain = GenesisDocument.parse(BY_HAND);

        assertThat(GenesisDocument.parse(BY_HAND.replace("100000000", "\"100000000\"")))
                .isEqualTo(plain);
        assertThat(GenesisDocument.parse(BY_HAND.replace("\"A network\"", "2026"))
                        .name())
                .isEqualTo("2026");
        assertThat(GenesisDocument.parse(BY_HAND.replace("asert", "ASERT"))).isEqualTo(plain);
    }

    @Test
    void shouldKeepTheDevelopmentNetwork() {
        assertThat(DevelopmentGenesis.get().networkHash().toHex())
                .isEqualTo("9761e22f9e2f55f7ed93f2b034dc41b964876756a861c4dca3f3eb503507acea");
    }

    @Test
    void shouldRefuseANetworkThatBeginsYearsLater() {
        String later = BY_HAND.replace("1767225600000", "1967225600000");
        Instant now = Instant.parse("2026-03-01T00:00:00Z");

        assertThatThrownBy(() -> GenesisDocument.parse(later, now))
                .isInstanceOf(InvalidGenesisException.class)
                .hasMessageContaining("line 5: `timestampMillis` is 2032-05-03T")
                .hasMessageContaining("2026-03-01T00:00:00Z");
        assertThat(GenesisDocument.parse(BY_HAND, now)).isEqualTo(GenesisDocument.parse(BY_HAND));
    }

    @Test
    void shouldTakeANetworkThatBeginsNextWeek() {
        Instant begin = Instant.ofEpochMilli(1_767_225_600_000L);

        assertThat(GenesisDocument.parse(BY_HAND, begin.minus(GenesisDocument.MAX_AHEAD)))
                .isEqualTo(GenesisDocument.parse(BY_HAND));
    }
}
