package example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.rensa.client.Rensa;
import dev.rensa.client.amount.Quantity;
import dev.rensa.junit.RensaNetwork;
import dev.rensa.junit.RensaTest;
import java.time.Period;
import org.junit.jupiter.api.Test;

@RensaTest
class CafeTest {

    @Test
    void shouldRewardAnOrderOnceAndUndoASale(Rensa rensa) {
        Cafe cafe = new Cafe(rensa);
        String card = cafe.enrol("hanako");

        cafe.reward(card, 500, "4711");
        cafe.reward(card, 500, "4711");

        assertTrue(cafe.charge(card, 120, "4712"));
        assertEquals(Quantity.of(380, "POINT"), cafe.points(card));

        cafe.undo("4712");

        assertEquals(Quantity.of(500, "POINT"), cafe.points(card));
    }

    @Test
    void shouldLetPointsExpire(Rensa rensa, RensaNetwork network) {
        Cafe cafe = new Cafe(rensa);
        String card = cafe.enrol("taro");
        cafe.reward(card, 500, "4713");

        network.moveClock(Period.ofMonths(7));

        assertEquals(Quantity.of(0, "POINT"), cafe.points(card));
        assertFalse(cafe.charge(card, 120, "4714"));
    }
}
