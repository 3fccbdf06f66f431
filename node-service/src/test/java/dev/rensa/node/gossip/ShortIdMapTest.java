package dev.rensa.node.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ShortIdMapTest {

    @Test
    void shouldVisitInAnOrderThatDependsOnTheSecretAlone() {
        assertThat(order(4_711)).hasSize(100).isEqualTo(order(4_711));
        assertThat(order(4_711)).isNotEqualTo(order(4_711 + (1L << 40)));
    }

    private static List<Long> order(long secret) {
        ShortIdMap<Long> map = new ShortIdMap<>(secret);
        LongStream.range(0, 100).forEach(id -> map.put(id, id));
        List<Long> order = new ArrayList<>();
        map.forEachValue(order::add);
        return order;
    }
}
