package dev.rensa.wallet.key;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class WalletNumbersTest {

    private static final long BACKUP = Instant.parse("2027-01-05T09:00:00Z").toEpochMilli();
    private static final long MINUTE = 60_000;

    private final WalletNumbers backedUp = WalletNumbers.NONE.next(BACKUP);

    @Test
    void shouldGiveOtherNumbersAfterARollbackThatNobodyHasNoticed() {
        long lost = backedUp.next(BACKUP + MINUTE).next(BACKUP + MINUTE).last();

        assertThat(backedUp.next(BACKUP + 10 * MINUTE).last()).isGreaterThan(lost);
    }

    @Test
    void shouldGoOnIfTheClockGoesBack() {
        assertThat(backedUp.next(0).last()).isEqualTo(backedUp.last() + 1);
    }

    @Test
    void shouldSearchEveryMinuteOfTheLostTimeAndBeyondEachFind() {
        long restore = BACKUP + 100_000 * MINUTE;
        long burst = restore / MINUTE + WalletNumbers.GAP;
        Set<Long> lost = Set.of(backedUp.last(), BACKUP / MINUTE + 50_000, burst, burst + WalletNumbers.GAP);
        Set<Long> found = new HashSet<>();

        WalletNumbers numbers = backedUp.afterLoss(BACKUP, restore);
        while (numbers.isSearching()) {
            assertThat(numbers.next(restore).isBlocked()).isTrue();
            long number = numbers.nextSearched();
            numbers =
                    numbers.searchedUpTo(number + 1, lost.contains(number) && found.add(number) ? number : 0, restore);
        }

        assertThat(found).isEqualTo(lost);
        assertThat(numbers.next(restore).last()).isEqualTo(burst + WalletNumbers.GAP + WalletNumbers.RESERVE + 1);
    }

    @Test
    void shouldNeitherBlockNorSkipNumbersForARepeatedSearch() {
        WalletNumbers searching = backedUp.searchAgain(BACKUP, WalletNumbers.GAP);

        assertThat(searching.isBlocked()).isFalse();
        assertThat(searching.searchedUpTo(Long.MAX_VALUE, 0, BACKUP).last()).isEqualTo(backedUp.last());
    }
}
