package dev.rensa.wallet.listing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BoundedPageTest {

    @ParameterizedTest
    @CsvSource({
        "2000, 1000, 100, 50,   true",
        "2000, 1000, 1,   1000, true",
        "2000, 150,  0,   150,  true",
        "200,  1000, 1,   200,  false",
        "0,    50,   1,   0,    false"
    })
    void shouldEndAtItsLimitOrWhenItHasManyOperations(
            int stored, int limit, int operationsEach, int listed, boolean hasNext) {
        BoundedPage<Integer> page = BoundedPage.read(
                limit,
                _ -> operationsEach,
                (previous, wanted) -> numbers(previous == null ? 0 : previous + 1, stored, wanted));

        assertThat(page.entries()).isEqualTo(numbers(0, stored, listed));
        assertThat(page.last().isPresent()).isEqualTo(hasNext);
    }

    private static List<Integer> numbers(int first, int end, int limit) {
        return IntStream.range(first, end).limit(limit).boxed().toList();
    }
}
