package dev.rensa.protocol.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.execution.StateOverlay;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class MixedKeyMapTest {

    private abstract static class Colliding {
        final int number;
        private final AtomicLong comparisons;

        Colliding(int number, AtomicLong comparisons) {
            this.number = number;
            this.comparisons = comparisons;
        }

        @Override
        public final boolean equals(Object other) {
            comparisons.incrementAndGet();
            return other instanceof Colliding that && getClass() == that.getClass() && number == that.number;
        }

        @Override
        public final int hashCode() {
            return 0;
        }
    }

    private static final class Red extends Colliding implements Comparable<Red> {
        Red(int number, AtomicLong comparisons) {
            super(number, comparisons);
        }

        @Override
        public int compareTo(Red other) {
            return Integer.compare(number, other.number);
        }
    }

    private static final class Blue extends Colliding implements Comparable<Blue> {
        Blue(int number, AtomicLong comparisons) {
            super(number, comparisons);
        }

        @Override
        public int compareTo(Blue other) {
            return Integer.compare(number, other.number);
        }
    }

    @Test
    void shouldNeedFewComparisonsWhenKeysOfTwoClassesCollide() {
        AtomicLong comparisons = new AtomicLong();
        MixedKeyMap<Object, Integer> map = new MixedKeyMap<>(String.class);

        for (int i = 0; i < 1_000; i++) {
            map.putIfAbsent(new Red(i, comparisons), i);
            map.putIfAbsent(new Blue(i, comparisons), -i);
        }

        assertThat(map.get(new Blue(7, comparisons))).isEqualTo(-7);
        assertThat(map.values()).hasSize(2_000);
        assertThat(comparisons.get()).isLessThan(2_000 * 40);
    }

    @Test
    void shouldKeepTheKindsOfAnOverlayApart() {
        StateOverlay state = new StateOverlay(StateKey::absent);

        for (int i = 1; i <= 20; i++) {
            PublicKey key = PublicKey.fromHex("%064x".formatted(i));
            state.put(new KnownAccount(new KnownAccountKey(key), true));
            state.put(new Standing(new StandingKey(key, AssetId.ZERO), true, false));
        }

        assertThat(state.changed().subList(0, 20)).hasOnlyElementsOfType(KnownAccount.class);
    }
}
