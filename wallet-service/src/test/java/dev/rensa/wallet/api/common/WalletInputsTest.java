package dev.rensa.wallet.api.common;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.wallet.api.common.WalletInputs.AccountIndex;
import jakarta.validation.Validation;
import jakarta.validation.Validator;
import jakarta.validation.ValidatorFactory;
import org.hibernate.validator.messageinterpolation.ParameterMessageInterpolator;
import org.junit.jupiter.api.Test;

class WalletInputsTest {

    private record Query(@AccountIndex int account) {}

    /** The released API answers {@code account=1000} with {@code unknown-account}, which the lookup reports. */
    @Test
    void shouldLeaveAccount1000ToTheLookup() {
        try (ValidatorFactory factory = Validation.byDefaultProvider()
                .configure()
                .messageInterpolator(new ParameterMessageInterpolator())
                .buildValidatorFactory()) {
            Validator validator = factory.getValidator();

            assertThat(validator.validate(new Query(1_000))).isEmpty();
            assertThat(validator.validate(new Query(1_001))).isNotEmpty();
        }
    }
}
