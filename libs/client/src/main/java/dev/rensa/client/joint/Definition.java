package dev.rensa.client.joint;

import dev.rensa.client.amount.Quantity;
import dev.rensa.client.json.JsonObject;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;

/**
 * What never changes about an asset.
 *
 * @param cap limit of the outstanding amount in units; 0 for none
 */
record Definition(
        Party creator,
        String symbol,
        String name,
        int decimals,
        int utcOffsetMinutes,
        long cap,
        boolean transferable,
        boolean membersOnly,
        boolean controllable) {

    private static final int MAX_SYMBOL_BYTES = 12;
    private static final int MAX_NAME_BYTES = 100;
    private static final int MAX_DECIMALS = 8;
    private static final int MIN_OFFSET_MINUTES = -720;
    private static final int MAX_OFFSET_MINUTES = 840;

    // R-A1
    Definition {
        require(
                symbol.matches("[A-Z][A-Z0-9]{0,11}"),
                "the symbol must be a capital letter A to Z, then up to 11 capitals and digits");
        require(
                !name.isEmpty() && name.chars().noneMatch(Character::isISOControl),
                "an asset needs a name without control characters");
        require(decimals >= 0 && decimals <= MAX_DECIMALS, "an asset has 0 to 8 decimals");
        require(
                utcOffsetMinutes >= MIN_OFFSET_MINUTES && utcOffsetMinutes <= MAX_OFFSET_MINUTES,
                "the offset from UTC must be between -12:00 and +14:00");
        require(cap >= 0, "the cap must not be negative");
    }

    /** A request and a node's answer have the same fields. */
    static Definition of(JsonObject json, Party creator) {
        return new Definition(
                creator,
                json.text("symbol"),
                json.text("name"),
                json.integer("decimals"),
                json.integer("utcOffsetMinutes"),
                json.findNumber("cap").orElse(0),
                json.flag("transferable"),
                json.flag("membersOnly"),
                json.flag("controllable"));
    }

    BodyWriter write(BodyWriter out) {
        return out.party(creator)
                .text(symbol, "a symbol", MAX_SYMBOL_BYTES)
                .text(name, "the name of an asset", MAX_NAME_BYTES)
                .u8(decimals)
                .u16(utcOffsetMinutes)
                .u64(cap)
                .u8((transferable ? 1 : 0) | (membersOnly ? 2 : 0) | (controllable ? 4 : 0));
    }

    Id id() {
        return Id.of("rensa/asset", write(new BodyWriter()));
    }

    /** Whether a text is its symbol or its id. */
    boolean isCalled(String text) {
        return symbol.equals(text) || id().toString().equalsIgnoreCase(text);
    }

    Day dayAt(long timeMillis) {
        return Day.of(LocalDate.ofInstant(
                Instant.ofEpochMilli(timeMillis), ZoneOffset.ofTotalSeconds(utcOffsetMinutes * 60)));
    }

    /** Converts an amount such as 1.5 to at least 1 unit. */
    long units(BigDecimal quantity) {
        require(quantity.signum() > 0, "the amount must be above 0");
        try {
            return quantity.scaleByPowerOfTen(decimals).longValueExact();
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException(
                    quantity.toPlainString() + " is too large, or has more than the " + decimals + " decimals of "
                            + symbol,
                    e);
        }
    }

    Quantity quantity(long units) {
        return Quantity.ofUnits(units, decimals, symbol);
    }

    private static void require(boolean holds, String rule) {
        if (!holds) {
            throw new IllegalArgumentException(rule);
        }
    }
}
