package dev.rensa.node.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class SerialQueueTest {
    @Test
    void shouldRunATaskOnTheCallerOnlyIfItOvertakesNone() {
        Queue<Runnable> threads = new ArrayDeque<>();
        SerialQueue queue = new SerialQueue(threads::add);
        List<String> order = new ArrayList<>();

        queue.executeHereIfIdle(() -> order.add("first"));
        queue.execute(() -> order.add("long"));
        queue.executeHereIfIdle(() -> order.add("last"));
        assertThat(order).containsExactly("first");

        while (!threads.isEmpty()) {
            threads.remove().run();
        }
        assertThat(order).containsExactly("first", "long", "last");
    }
}
