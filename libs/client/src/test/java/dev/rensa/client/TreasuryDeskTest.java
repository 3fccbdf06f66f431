package dev.rensa.client;

import static dev.rensa.client.ScriptedWallet.LOST;
import static dev.rensa.client.ScriptedWallet.answer;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.client.amount.Quantity;
import dev.rensa.client.view.TreasuryProposal;
import org.junit.jupiter.api.Test;

class TreasuryDeskTest {

    @Test
    void shouldRepeatALostProposalWithItsKey() {
        try (ScriptedWallet wallet = new ScriptedWallet();
                Rensa rensa = wallet.client().build()) {
            wallet.answers(answer(200, "{'id':'w1'}"));
            TreasuryDesk desk = rensa.wallets().get("w1").treasuries();
            wallet.answers(LOST, answer(201, "{'digest':'ab','state':'paused'}", "Idempotency-Replayed", "true"));

            TreasuryProposal rent = desk.pay("rns1joint", Quantity.of(5, "POINT"), "rns1landlord", "", "rent-1");

            assertThat(wallet.header("Idempotency-Key")).containsExactly("rent-1", "rent-1");
            assertThat(wallet.requests.get(1).line()).isEqualTo("POST /wallets/w1/joint-accounts/rns1joint/proposals");
            assertThat(rent.isRepeated())
                    .as("the replay was of its own attempt")
                    .isFalse();
            assertThat(rent.state()).isEqualTo(TreasuryProposal.State.UNKNOWN);
        }
    }
}
