package dev.rensa.wallet.joint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.joint.JointPolicy;
import dev.rensa.protocol.joint.PolicyRevision;
import dev.rensa.wallet.fixture.FakeChain;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The ledger loses the block that had ended a proposal. */
class LostOutcomeTest extends Consortium {

    @Override
    FakeChain newChain() {
        return FakeChain.development();
    }

    @Test
    void shouldReopenBothRivalsAndPayTheFormerWinnerAgain() {
        long before = chain.height();
        List<Hash> rivals = rivals(pay(Money.COINS, 10), pay(Money.COINS, 20));
        Hash loser = rivals.getFirst();
        Hash winner = rivals.getLast();
        hotel.sign(winner);
        hotel.sign(loser);
        mine(hotel);
        assertThat(hotel.state(loser)).isEqualTo(ProposalState.LOST);

        chain.restore(before, Duration.ofMinutes(1));
        chain.queue().clear();
        hotel.look();
        assertThat(rivals).map(hotel::state).containsOnly(ProposalState.OPEN);
        assertThat(chain.queue().all())
                .map(each -> each.draft().digest(chain.network()))
                .containsExactly(winner);
        mine(hotel);

        assertThat(paid(Money.COINS)).isEqualTo(20);
        assertThat(hotel.events(winner)).endsWith("ended carried-out", "reopened", "ended carried-out");
        assertThat(hotel.events(loser)).endsWith("ended lost", "reopened", "ended lost");
    }

    @Test
    void shouldReturnToTheFormerSigners() {
        long before = chain.height();
        Hash change = bank.propose(new Intent.Change(JointPolicy.of(1, List.of(bank.key())), Map.of(), 0));
        cafe.look();
        cafe.sign(change);
        mine(cafe);
        assertThat(cafe.position().policy().number()).isEqualTo(1);

        chain.restore(before, Duration.ofMinutes(1));
        cafe.look();

        assertThat(cafe.position()).isEqualTo(new AccountPosition(0, PolicyRevision.first(policy), true));
    }
}
