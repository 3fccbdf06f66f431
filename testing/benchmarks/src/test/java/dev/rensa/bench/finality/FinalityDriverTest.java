package dev.rensa.bench.finality;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class FinalityDriverTest {

    private static final List<List<byte[]>> REQUESTS =
            List.of(List.of(new byte[] {1}, new byte[] {2}), List.of(new byte[] {3}, new byte[] {4}));

    @Test
    void shouldTimeEachTransactionOnce() {
        FinalityDriver driver = new FinalityDriver(new BlockPerRequest(UnaryOperator.identity()), 4);

        assertThat(driver.atFullLoad(REQUESTS).perBlock()).isEqualTo(2);
        assertThat(driver.verify()).hasSize(4);
        assertThat(driver.verify()).isEmpty();
    }

    @Test
    void shouldFailIfATransactionIsFinalTwiceInPlaceOfAnother() {
        FinalityDriver driver =
                new FinalityDriver(new BlockPerRequest(sent -> List.of(sent.getFirst(), sent.getFirst())), 4);

        driver.atFullLoad(REQUESTS);

        assertThatThrownBy(driver::verify).hasMessageContaining("repeated or unknown");
    }

    @Test
    void shouldGoOnWithoutAValidatorThatIsDown() {
        BlockPerRequest chain = new BlockPerRequest(UnaryOperator.identity());
        FinalityDriver driver = new FinalityDriver(chain, 2);

        driver.leaveOutLast();
        chain.listeners.removeLast();
        driver.atFullLoad(REQUESTS);

        assertThat(driver.verify()).hasSize(4);
    }

    private static final class BlockPerRequest implements FinalChain {
        private final UnaryOperator<List<byte[]>> content;
        private final List<List<byte[]>> blocks = new ArrayList<>();
        private final List<FinalBlocks> listeners = new ArrayList<>();

        BlockPerRequest(UnaryOperator<List<byte[]>> content) {
            this.content = content;
        }

        @Override
        public void listen(int validator, FinalBlocks listener) {
            listeners.add(listener);
        }

        @Override
        public synchronized void submit(int validator, List<byte[]> transactions) {
            assertThat(validator).as("a running validator").isLessThan(listeners.size());
            blocks.add(content.apply(transactions));
            listeners.forEach(listener -> listener.committed(blocks.size(), transactions.size()));
        }

        @Override
        public synchronized List<byte[]> block(long height) {
            return blocks.get((int) height - 1);
        }

        @Override
        public Duration cpuTime() {
            return Duration.ZERO;
        }

        @Override
        public void close() {}
    }
}
