package dev.rensa.wallet.joint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.crypto.Hash;
import dev.rensa.wallet.fixture.JointMember;
import dev.rensa.wallet.fixture.TestDatabase;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Gatherers;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The same stories with the bank on PostgreSQL. */
@Tag("postgres")
class PostgresTreasuryStoryTest extends TreasuryStoryTest {

    @Override
    TestDatabase database(Path folder) {
        return TestDatabase.postgresql();
    }

    @Test
    void shouldTakeEachStepOnceWithTwoReplicas() {
        List<JointMember> replicas = List.of(bank, member("bank", bankDatabase));

        List<Hash> digests = atOnce(replicas, each -> each.propose(pay(Money.COINS, 30), "rent-1"));
        cafe.look();
        cafe.sign(digests.getFirst());
        for (int block = 0; block < 2; block++) {
            atOnce(replicas, each -> {
                each.look();
                return true;
            });
            chain.mine();
        }
        look(bank, replicas.getLast());

        assertThat(bank.listed()).hasSize(1).containsAll(digests);
        assertThat(bank.events(digests.getFirst()))
                .containsExactly("proposed", "signed", "signed", "ended carried-out");
    }

    private static <T> List<T> atOnce(List<JointMember> replicas, Function<JointMember, T> work) {
        return replicas.stream().gather(Gatherers.mapConcurrent(2, work)).toList();
    }
}
