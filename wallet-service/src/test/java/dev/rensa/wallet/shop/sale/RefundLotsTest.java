package dev.rensa.wallet.shop.sale;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.asset.Day;
import dev.rensa.wallet.asset.LotSums;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RefundLotsTest {

    private static final Day TODAY = new Day(100);

    private record Purchase(LotSums spent, LotSums earned, int step) {}

    @Test
    void shouldLeaveACardAsItWasInWhateverOrderItsSalesAreUndone() {
        for (int seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            LotSums before = lot(random).plus(lot(random));
            LotSums held = before;
            LotSums shift = LotSums.NONE;
            List<LotSums> shifts = new ArrayList<>();
            List<Purchase> open = new ArrayList<>();
            for (int step = 0; step < 20 || !open.isEmpty(); step++) {
                Purchase undone = new Purchase(LotSums.NONE, LotSums.NONE, 0);
                if (step < 20 && (open.isEmpty() || random.nextInt(3) > 0)) {
                    Purchase next = new Purchase(held.earliest(random.nextInt(20)), lot(random), step);
                    held = held.minus(next.spent()).plus(next.earned());
                    open.add(next);
                } else {
                    undone = open.remove(random.nextInt(open.size()));
                }
                long wanted = shift.plus(undone.earned()).total();
                LotSums own = RefundLots.shiftFor(shift, shifts.subList(undone.step(), step));
                RefundLots lots = RefundLots.choose(held, own, undone.earned(), undone.spent(), wanted, TODAY);
                LotSums change = lots.returned().minus(lots.taken());
                held = held.plus(change);
                shifts.add(change.plus(undone.earned()).minus(undone.spent()));
                shift = shift.plus(shifts.getLast());

                assertThat(held.amounts().values()).as("seed %d", seed).allMatch(units -> units > 0);
                assertThat(Math.min(held.total(), shift.total()))
                        .as("points beside a debt, seed %d", seed)
                        .isZero();
            }

            assertThat(held).as("seed %d", seed).isEqualTo(before);
        }
    }

    @Test
    void shouldExchangeNoMoreThanRefundsSinceTheSaleHaveMissed() {
        LotSums paidInstead = LotSums.of(Day.NEVER, -100);
        LotSums shift = LotSums.of(TODAY, 100).plus(paidInstead);

        assertThat(RefundLots.shiftFor(shift, List.of(LotSums.of(TODAY, 1))))
                .isEqualTo(LotSums.of(TODAY, 1).plus(paidInstead));
    }

    private static LotSums lot(Random random) {
        return LotSums.of(new Day(TODAY.number() + random.nextInt(5)), random.nextInt(10));
    }
}
