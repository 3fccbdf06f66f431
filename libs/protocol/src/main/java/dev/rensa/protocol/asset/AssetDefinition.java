package dev.rensa.protocol.asset;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.verdict.RejectionReason;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * What never changes about an asset. Its hash is the asset's id.
 *
 * @param creator the first issuer. It is part of the id, so nobody can take an id by copying a waiting definition
 * @param symbol an ASCII capital, then up to 11 capitals and digits
 * @param name 1 to 100 bytes of UTF-8 without control characters
 * @param decimals digits after the point, 0 to 8
 * @param utcOffsetMinutes its days begin at midnight in this offset, −720 to 840
 * @param cap limit of the outstanding amount in units; 0 for none
 */
public record AssetDefinition(
        PublicKey creator,
        String symbol,
        String name,
        int decimals,
        int utcOffsetMinutes,
        long cap,
        Set<AssetFlag> flags) {

    public static final String SYMBOL_PATTERN = "^[A-Z][A-Z0-9]{0,11}$";
    public static final int MAX_SYMBOL_BYTES = 12;
    public static final int MAX_NAME_BYTES = 100;
    public static final int MAX_DECIMALS = 8;
    public static final int MIN_OFFSET_MINUTES = -720;
    public static final int MAX_OFFSET_MINUTES = 840;

    /** Bytes without symbol and name. */
    private static final int FIXED_BYTES = PublicKey.LENGTH + 2 + 2 + 1 + 2 + Long.BYTES + 1;

    /** Bytes of the longest definition. */
    public static final int MAX_BYTES = FIXED_BYTES + MAX_SYMBOL_BYTES + MAX_NAME_BYTES;

    private static final Pattern SYMBOL = Pattern.compile(SYMBOL_PATTERN);
    private static final long DAY_MILLIS = 86_400_000;
    private static final long MINUTE_MILLIS = 60_000;

    /**
     * R-A1: checks every bound.
     *
     * @throws MalformedException if one does not hold
     */
    public AssetDefinition {
        require(isSymbol(symbol), "the symbol must be a capital letter A to Z, then up to 11 capitals and digits");
        int nameBytes = name.getBytes(StandardCharsets.UTF_8).length;
        require(nameBytes >= 1 && nameBytes <= MAX_NAME_BYTES, "the name must take 1 to 100 bytes of UTF-8");
        require(
                name.codePoints().noneMatch(c -> Character.isISOControl(c) || (c >= 0xd800 && c <= 0xdfff)),
                "the name must be valid Unicode text without control characters");
        require(decimals >= 0 && decimals <= MAX_DECIMALS, "an asset has 0 to 8 decimals");
        require(
                utcOffsetMinutes >= MIN_OFFSET_MINUTES && utcOffsetMinutes <= MAX_OFFSET_MINUTES,
                "the offset from UTC must be between -12:00 and +14:00");
        require(cap >= 0, "the cap must not be negative");
        flags = Set.copyOf(flags);
    }

    public static boolean isSymbol(String text) {
        return SYMBOL.matcher(text).matches();
    }

    /**
     * Decodes exactly one definition.
     *
     * @throws MalformedException if the form is not canonical
     */
    public static AssetDefinition decode(byte[] bytes) {
        return ByteReader.decodeAll(bytes, AssetDefinition::read);
    }

    /**
     * Reads one definition; bytes may follow it.
     *
     * @throws MalformedException if the form is not canonical
     */
    public static AssetDefinition read(ByteReader reader) {
        return new AssetDefinition(
                reader.readFixed(PublicKey.LENGTH, PublicKey::of),
                readText(reader, MAX_SYMBOL_BYTES),
                readText(reader, MAX_NAME_BYTES),
                reader.readU8(),
                (short) reader.readU16(),
                reader.readU63(),
                flagsOf(reader.readU8()));
    }

    private static String readText(ByteReader reader, int maxBytes) {
        byte[] bytes = reader.readSized16(maxBytes);
        String text = new String(bytes, StandardCharsets.UTF_8);
        require(Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes), "symbol and name must be valid UTF-8");
        return text;
    }

    private static Set<AssetFlag> flagsOf(int bits) {
        Set<AssetFlag> flags = EnumSet.noneOf(AssetFlag.class);
        for (AssetFlag flag : AssetFlag.values()) {
            if ((bits & flag.bit()) != 0) {
                flags.add(flag);
            }
        }
        require(flags.size() == Integer.bitCount(bits), "the definition has an unknown flag");
        return flags;
    }

    private static void require(boolean holds, String rule) {
        if (!holds) {
            throw new MalformedException(RejectionReason.INVALID_DEFINITION, rule);
        }
    }

    public void write(ByteWriter writer) {
        writer.writeFixed(creator)
                .writeSized16(symbol.getBytes(StandardCharsets.UTF_8))
                .writeSized16(name.getBytes(StandardCharsets.UTF_8))
                .writeU8(decimals)
                .writeU16(utcOffsetMinutes & 0xffff)
                .writeU63(cap)
                .writeU8(flags.stream().mapToInt(AssetFlag::bit).sum());
    }

    /** The canonical bytes. */
    public byte[] toBytes() {
        ByteWriter writer = new ByteWriter(MAX_BYTES);
        write(writer);
        return writer.toBytes();
    }

    /** Computed at every call: keep it where it is needed often. */
    public AssetId id() {
        return AssetId.of(Sha256.taggedHash("rensa/asset", toBytes()));
    }

    /** Whether its symbol names the coin or its unit. Only ASCII letters change case, in every version of Unicode. */
    public boolean namesCoin(String coinSymbol) {
        return symbol.equals("MON")
                || (coinSymbol.chars().allMatch(c -> c < 0x80) && symbol.equalsIgnoreCase(coinSymbol));
    }

    public boolean is(AssetFlag flag) {
        return flags.contains(flag);
    }

    public ZoneOffset offset() {
        return ZoneOffset.ofTotalSeconds(utcOffsetMinutes * 60);
    }

    /** The asset's day at a time. Times outside the years 1970 to 9999 count as the nearest day inside. */
    public Day dayAt(long timeMillis) {
        long local = Math.min(timeMillis, Long.MAX_VALUE - DAY_MILLIS) + utcOffsetMinutes * MINUTE_MILLIS;
        return new Day(Math.clamp(Math.floorDiv(local, DAY_MILLIS), 0, Day.LAST.number()));
    }

    /** The first millisecond of a day. */
    public long startMillis(Day day) {
        return day.number() * DAY_MILLIS - utcOffsetMinutes * MINUTE_MILLIS;
    }

    /** The first millisecond after a day. A lot with this last day has expired from then on. */
    public long endMillis(Day day) {
        return startMillis(day) + DAY_MILLIS;
    }

    /**
     * Converts a quantity such as 1.5 to units.
     *
     * @throws MalformedException if it is negative, has too many decimals, or exceeds 2⁶³ − 1 units
     */
    public long toUnits(BigDecimal quantity) {
        // The range comes first: removing the zeros of a number with a huge exponent overflows its scale.
        if (quantity.signum() < 0 || quantity.compareTo(BigDecimal.valueOf(Long.MAX_VALUE, decimals)) > 0) {
            throw new MalformedException(
                    RejectionReason.AMOUNT_OUT_OF_RANGE, "an amount must be between 0 and " + format(Long.MAX_VALUE));
        }
        BigDecimal plain = quantity.stripTrailingZeros();
        if (plain.scale() > decimals) {
            throw new MalformedException(
                    RejectionReason.TOO_MANY_DECIMALS,
                    symbol + (decimals == 0 ? " has no decimals" : " has at most " + decimals + " decimals"));
        }
        return plain.movePointRight(decimals).longValueExact();
    }

    /** Units as a decimal number without needless zeros and without an exponent: {@code 1.5}. */
    public String toQuantity(long units) {
        return BigDecimal.valueOf(units, decimals).stripTrailingZeros().toPlainString();
    }

    /** Units with the symbol: {@code 120 POINT}. */
    public String format(long units) {
        return toQuantity(units) + " " + symbol;
    }
}
