package dev.rensa.node.mempool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.crypto.PublicKey;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class NonceIndexTest {

    private static final int NONCES = 60;
    private static final PublicKey SENDER = Offers.key("sender");

    private final FakeChain chain = new FakeChain(0);
    private final NonceIndex index = new NonceIndex();
    private final TreeMap<Long, PooledTransaction> model = new TreeMap<>();

    @Test
    void shouldAgreeWithATree() {
        long seed = Long.getLong("seed", new Random().nextLong());
        System.out.println("NonceIndexTest -Dseed=" + seed);
        Random random = new Random(seed);

        for (int step = 0; step < 3_000; step++) {
            long nonce = random.nextInt(NONCES);
            int kind = random.nextInt(100);
            if (kind == 0) {
                assertThat(index.removeBelow(nonce))
                        .isEqualTo(List.copyOf(model.headMap(nonce).values()));
                model.headMap(nonce).clear();
            } else if (kind < 30) {
                assertThat(index.remove(nonce)).isEqualTo(model.remove(nonce) != null);
            } else {
                PooledTransaction entry = entry(nonce);
                assertThat(index.put(entry)).isSameAs(model.put(nonce, entry));
            }
            compareAt(random.nextInt(NONCES + 1));
        }
    }

    private void compareAt(long nonce) {
        Map.Entry<Long, PooledTransaction> lower = model.lowerEntry(nonce);
        assertThat(index.size()).isEqualTo(model.size());
        assertThat(index.get(nonce)).isSameAs(model.get(nonce));
        assertThat(index.before(nonce)).isSameAs(lower == null ? null : lower.getValue());
        assertThat(index.from(nonce)).isEqualTo(List.copyOf(model.tailMap(nonce).values()));
    }

    private PooledTransaction entry(long nonce) {
        return new PooledTransaction(
                Offers.from(chain, SENDER).nonce(nonce).build(), new SenderQueue(chain.account(SENDER)), 0, 0);
    }
}
