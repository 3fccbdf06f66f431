package dev.rensa.node.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.gossip.DeferredTransactions.Deferred;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Signature;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.Transaction;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

class SurplusTransactionsTest {

    private static final long UNTIL = 1_000;

    private final SurplusTransactions surplus = new SurplusTransactions();

    @Test
    void shouldDropTheHighestNoncesOfTheLargestSender() {
        int fitting = SurplusTransactions.MAX_BYTES / CoinTransaction.MIN_BYTES;
        surplus.keep(waiting(1, 99_999, UNTIL));
        for (int nonce = 0; nonce < fitting + 10; nonce++) {
            surplus.keep(waiting(2, nonce, UNTIL));
        }

        assertThat(surplus.takeFirst(key(1), 0)).isPresent();
        for (int nonce = 0; nonce < fitting - 1; nonce++) {
            assertThat(surplus.takeFirst(key(2), 0).map(it -> it.transaction().nonce()))
                    .contains((long) nonce);
        }
        assertThat(surplus.takeFirstOfEach(0)).isEmpty();
    }

    @Test
    void shouldLimitTheSenders() {
        for (int sender = 0; sender <= SurplusTransactions.MAX_SENDERS; sender++) {
            surplus.keep(waiting(sender, 0, UNTIL));
        }

        assertThat(surplus.takeFirst(key(0), 0)).isEmpty();
        assertThat(surplus.takeFirstOfEach(0)).hasSize(SurplusTransactions.MAX_SENDERS);
    }

    @Test
    void shouldKeepTheNewestForANonceUntilItsTimeIsOver() {
        Deferred replacement = waiting(1, 1, UNTIL + 2);
        surplus.keep(waiting(1, 0, UNTIL));
        surplus.keep(replacement);
        surplus.keep(waiting(1, 1, UNTIL + 1));

        assertThat(surplus.takeFirstOfEach(UNTIL)).isEqualTo(List.of(replacement));
        assertThat(surplus.takeFirstOfEach(UNTIL)).isEmpty();
    }

    private static Deferred waiting(int sender, long nonce, long untilMillis) {
        byte[] unsigned = new ByteWriter(CoinTransaction.MIN_BYTES)
                .writeU8(CoinTransaction.VERSION)
                .writeInt(0)
                .writeFixed(key(sender))
                .writeU63(nonce)
                .writeFixed(key(-1))
                .writeU63(1)
                .writeU63(1)
                .writeU63(0)
                .writeSized16(new byte[0])
                .writeBytes(new byte[Signature.LENGTH])
                .toBytes();
        return new Deferred(Transaction.decode(unsigned), new NodeKey(key(-2)), untilMillis);
    }

    private static PublicKey key(int number) {
        return PublicKey.of(ByteBuffer.allocate(PublicKey.LENGTH).putInt(number).array());
    }
}
