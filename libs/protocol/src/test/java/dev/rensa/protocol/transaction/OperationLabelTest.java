package dev.rensa.protocol.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OperationLabelTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        redeem   | 4712 part 2 of 900                   | sale      | 4712             | false
        redeem   | 4712 part 1 of 101                   | sale      | 4712             | false
        redeem   | Sofa part 1 of 3                     | sale      | Sofa part 1 of 3 | false
        redeem   | TV part 9 of 100                     | sale      | TV part 9 of 100 | false
        issue    | 4712 shop:KEY.12ffa6a1               | earning   | 4712             | false
        issue    | bonus ID                             | issue     | bonus ID         | false
        refund   | 4712 kept:30 owed:30 ID              | refund    | 4712             | false
        refund   | wrong size                           | refund    | wrong size       | false
        revoke   | 4712 shop:KEY.12ffa6a1 ID            | take-back | 4712             | true
        revoke   | 4712 shop:KEY debt kept:0 owed:0 ID  | take-back | 4712             | true
        revoke   | issued twice                         | revoke    | issued twice     | false
        reclaim  | 4712 ID                              | reclaim   | 4712             | true
        admit    | KEY:KEY kept:5 owed:5 ID             | refund    | ''               | true
        admit    | forwarded                            | admit     | forwarded        | true
        transfer | 4712 shop:KEY ID                     | transfer  | 4712 shop:KEY ID | false
        """)
    void shouldNameWhatHappenedAndRemoveOnlyTheMarksOfThatKind(
            String kind, String memo, String name, String shown, boolean secondary) {
        assertThat(OperationLabel.of(kind, filled(memo))).isEqualTo(new OperationLabel(name, filled(shown), secondary));
    }

    private static String filled(String memo) {
        return memo.replace("KEY", "7a".repeat(32)).replace("ID", "9f".repeat(16));
    }
}
