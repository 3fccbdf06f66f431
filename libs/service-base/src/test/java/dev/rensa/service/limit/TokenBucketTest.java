package dev.rensa.service.limit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TokenBucketTest {

    private static final long SECOND = 1_000_000_000L;

    @Test
    void shouldRefillWithTimeUpToTheCapacity() {
        TokenBucket bucket = new TokenBucket(0, 0);

        assertThat(bucket.take(1, 10, 20, 0)).isFalse();
        assertThat(bucket.take(1, 10, 20, SECOND / 10)).isTrue();
        assertThat(bucket.take(20, 10, 20, 100 * SECOND)).isTrue();
        assertThat(bucket.take(1, 10, 20, 100 * SECOND)).isFalse();
    }

    @Test
    void shouldLetLargeWorkPassWhenFullAndMakeTheNextOneWait() {
        TokenBucket bucket = new TokenBucket(20, 0);

        assertThat(bucket.take(50, 10, 20, 0)).isTrue();
        assertThat(bucket.take(1, 10, 20, 3 * SECOND)).isFalse();
        assertThat(bucket.take(1, 10, 20, 31 * SECOND / 10)).isTrue();
    }

    @Test
    void shouldTellHowLongTheNextUnitTakes() {
        TokenBucket bucket = new TokenBucket(1, 0);

        assertThat(bucket.take(1, 4, 8, 0)).isTrue();

        assertThat(bucket.secondsUntil(1, 4)).isEqualTo(0.25);
    }
}
