package dev.rensa.protocol.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.rensa.protocol.crypto.PublicKey;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValidatorsTest {

    @ParameterizedTest
    @CsvSource({"1,1,0", "2,2,0", "3,2,0", "4,3,1", "5,4,1", "6,4,1", "7,5,2", "10,7,3", "63,42,20"})
    void shouldNeedAQuorumThatSharesAnHonestValidatorWithEveryOther(int size, int quorum, int malicious) {
        Validators validators = Signers.of(size).validators();

        assertThat(validators.quorum()).isEqualTo(quorum);
        assertThat(validators.tolerated()).isEqualTo(malicious);
        assertThat(2 * quorum - size).isGreaterThan(malicious);
    }

    @Test
    void shouldLetEachLeadInTurn() {
        Validators validators = Signers.of(4).validators();

        List<PublicKey> leaders =
                IntStream.range(4, 8).mapToObj(validators::leader).toList();

        assertThat(leaders).isEqualTo(validators.keys()).isSorted();
    }

    @Test
    void shouldAddAndRemoveByTheSameKey() {
        Validators validators = Signers.of(4).validators();
        PublicKey newcomer = Signers.key(9).publicKey();

        Validators larger = validators.changedBy(newcomer);

        assertThat(larger.keys()).hasSize(5).contains(newcomer).isSorted();
        assertThat(larger.changedBy(newcomer)).isEqualTo(validators);
        assertThat(larger.epochId(1)).isNotEqualTo(validators.epochId(1)).isNotEqualTo(larger.epochId(2));
    }

    @Test
    void shouldNeverBeEmptyOrTooMany() {
        PublicKey only = Signers.key(0).publicKey();

        assertThat(new Validators(List.of(only)).canChangeBy(only)).isFalse();
        assertThat(Signers.of(63).validators().canChangeBy(Signers.key(63).publicKey()))
                .isFalse();
        assertThat(Signers.of(4).validators().canChangeBy(PublicKey.ZERO)).isFalse();
        assertThatIllegalArgumentException().isThrownBy(() -> new Validators(List.of()));
        assertThatIllegalArgumentException().isThrownBy(() -> new Validators(List.of(only, only)));
        assertThatIllegalArgumentException().isThrownBy(() -> new Validators(List.of(PublicKey.ZERO)));
    }
}
