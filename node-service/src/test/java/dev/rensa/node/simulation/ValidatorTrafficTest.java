package dev.rensa.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.peer.message.Message;
import dev.rensa.protocol.transaction.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** P-28 and P-29: the messages that validators save, and what replaces a lost one. All times are simulated. */
class ValidatorTrafficTest {
    private static final long ROUND_MILLIS = 30;

    /** Longer than any postponement, and shorter than the spacing and the repetition of votes. */
    private static final long LATE_MILLIS = 600;

    private final World world = World.ofValidators(1, 4).backgroundTakes(1);
    private final List<Message> carried = new ArrayList<>();
    private BiPredicate<Message, SimulatedNode> isLost = (_, _) -> false;

    @BeforeEach
    void start() {
        world.network().mesh().latency(1, 1).start();
        world.addNodes(4).runFor(5_100);
        world.network().use((message, _, to) -> {
            carried.add(message);
            return isLost.test(message, to) ? List.of() : List.of(message);
        });
    }

    @AfterEach
    void checkRecovery() {
        world.checkRecovery();
    }

    @Test
    void shouldSendAPaymentAndItsBlockOnceToEachValidator() {
        long height = first().height();

        world.submit(first(), payment(0));
        world.runFor(LATE_MILLIS);

        assertThat(world.nodes()).allMatch(node -> node.height() == height + 1);
        assertThat(count(Message.PushedTransactions.class)).isEqualTo(3);
        assertThat(count(Message.CompactBlock.class)).isEqualTo(3);
        assertThat(count(Message.AnnounceTransactions.class)).isZero();
        assertThat(count(Message.AnnounceTip.class)).isEqualTo(4 * 3);
    }

    @Test
    void shouldAnnounceWhatAPushHasNotDelivered() {
        isLost = (message, _) -> message instanceof Message.PushedTransactions;

        assertThatAllGet(List.of(payment(1)), LATE_MILLIS);
    }

    @Test
    void shouldNotLetAFollowerWait() {
        SimulatedNode follower = world.addNode(Mischief.NONE);
        world.runFor(5_000);
        assertThatAllGet(List.of(payment(1)), ROUND_MILLIS);
        long height = follower.height();

        world.submit(first(), payment(0));
        world.await("the payment is final", () -> first().height() > height);
        world.runFor(ROUND_MILLIS);

        assertThat(follower.height()).isEqualTo(first().height());
    }

    @Test
    void shouldAnnounceABatchThatIsTooLargeToPush() {
        long height = first().height();
        List<Transaction> batch =
                LongStream.range(0, 250).mapToObj(this::payment).toList();

        first().run(() -> first().core().submit(batch, _ -> {}));
        world.runFor(ROUND_MILLIS);

        assertThat(first().height()).isEqualTo(height + 1);
        assertThat(count(Message.PushedTransactions.class)).isZero();
    }

    /** The transactions must follow a gap in the nonces, so that no block carries them. */
    private void assertThatAllGet(List<Transaction> transactions, long millis) {
        transactions.forEach(transaction -> world.submit(first(), transaction));
        world.runFor(millis);
        assertThat(world.nodes()).allMatch(node -> node.mempool().view().transactions() == transactions.size());
    }

    private SimulatedNode first() {
        return world.nodes().getFirst();
    }

    private Transaction payment(long nonce) {
        return world.money().sign(Money.account(0), nonce, Money.account(1).publicKey(), 1, 10, 0);
    }

    private long count(Class<? extends Message> kind) {
        return carried.stream().filter(kind::isInstance).count();
    }
}
