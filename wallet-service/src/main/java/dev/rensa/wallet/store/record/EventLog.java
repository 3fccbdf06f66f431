package dev.rensa.wallet.store.record;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.received.HoldIncome.Origin;
import dev.rensa.wallet.received.ReceivedState;
import dev.rensa.wallet.transfer.EventCounter;
import dev.rensa.wallet.transfer.TransferState;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The table {@code event_log}, which gives the steps of payments their event numbers. A commit writes one compressed
 * row for all its steps. Rows never change, and neither does their format.
 *
 * <pre>
 * entry    = distance from the previous number, flags, state, version, (transfer's id | received)
 * received = time, network, block, its time, height, orphanings, position + 1, payment's id
 * </pre>
 */
public final class EventLog {
    /** A row does not cross a multiple of this number, so that a reader knows where to begin. */
    private static final int SPAN = 256;

    private static final int RECEIVED = 1;
    private static final int OF_ASSETS = 2;
    private static final int TIMED_ID = 4;

    /** The two highest bits of the flags: 0, or one more than the position in {@link #ORIGINS}. */
    private static final int ORIGIN_SHIFT = 6;

    private static final List<Origin> ORIGINS = List.of(Origin.TAKE, Origin.WATCHED_TAKE, Origin.PRICE);

    private static final int ID_BYTES = 16;
    private static final int EXPECTED_ENTRY_BYTES = 64;

    private static final RowWriter.Insert INSERT = RowWriter.Insert.into("event_log", "first_seq, last_seq, entries");

    private EventLog() {}

    /** Stores entries with the next numbers. See {@link EventCounter#take}. */
    public static void append(Sql sql, List<? extends LogEntry> entries) throws SQLException {
        if (!entries.isEmpty()) {
            long number = EventCounter.take(sql, entries.size());
            NavigableMap<Long, LogEntry> numbered = new TreeMap<>();
            for (LogEntry entry : entries) {
                numbered.put(number++, entry);
            }
            insert(sql, RowWriter.CURRENT, numbered);
        }
    }

    /** Stores entries that have their numbers. Other rows may have the numbers between them. */
    public static void insert(Sql sql, RowWriter writer, NavigableMap<Long, LogEntry> entries) throws SQLException {
        List<Long> starts =
                entries.keySet().stream().map(EventLog::spanStart).distinct().toList();
        writer.insert(sql, INSERT, starts, start -> {
            SortedMap<Long, LogEntry> row = entries.subMap(start, start + SPAN);
            return Sql.values(row.firstKey(), row.lastKey(), encode(row));
        });
    }

    /** The entries above one number and up to another. */
    public static NavigableMap<Long, LogEntry> between(Sql sql, long above, long upTo) throws SQLException {
        NavigableMap<Long, LogEntry> entries = new TreeMap<>();
        sql.queryWithFreshPlan(
                        "SELECT first_seq, entries FROM event_log WHERE first_seq BETWEEN ? AND ? AND last_seq > ?",
                        row -> decode(row.getLong(1), row.getBytes(2)),
                        spanStart(above + 1),
                        upTo,
                        above)
                .forEach(entries::putAll);
        return entries.subMap(above, false, upTo, true);
    }

    private static long spanStart(long number) {
        return number - number % SPAN;
    }

    private static byte[] encode(SortedMap<Long, LogEntry> entries) {
        ByteWriter out = new ByteWriter(entries.size() * EXPECTED_ENTRY_BYTES);
        long previous = entries.firstKey();
        for (Map.Entry<Long, LogEntry> each : entries.entrySet()) {
            Fields.writeNumber(out, each.getKey() - previous);
            write(out, each.getValue());
            previous = each.getKey();
        }
        return Compression.compress(out.toBytes(), Compression.NO_DICTIONARY);
    }

    private static Map<Long, LogEntry> decode(long first, byte[] compressed) throws SQLException {
        Map<Long, LogEntry> entries = new HashMap<>();
        ByteReader in = new ByteReader(Compression.expand(compressed, Compression.NO_DICTIONARY));
        long number = first;
        while (in.remaining() > 0) {
            number += Fields.readNumber(in);
            entries.put(number, read(in));
        }
        return entries;
    }

    private static void write(ByteWriter out, LogEntry entry) {
        int flags = (entry.ofAssets() ? OF_ASSETS : 0) | (entry.hasTimedId() ? TIMED_ID : 0);
        switch (entry) {
            case LogEntry.Sent sent -> {
                Fields.writeText(out.writeU8(flags), sent.state().code());
                Fields.writeNumber(out, sent.version());
                out.writeBytes(HexFormat.of().parseHex(sent.id().value(), 0, 2 * ID_BYTES));
            }
            case LogEntry.Received received -> {
                ReceivedStep step = received.step();
                Origin origin = received.origin();
                int originBits = origin == null ? 0 : (ORIGINS.indexOf(origin) + 1) << ORIGIN_SHIFT;
                Fields.writeText(
                        out.writeU8(flags | RECEIVED | originBits), step.state().code());
                Fields.writeNumber(out, step.version());
                Fields.writeNumber(out, received.atMillis());
                out.writeFixed(masked(received.network(), origin)).writeFixed(step.block());
                Fields.writeNumber(out, step.blockAtMillis());
                Fields.writeNumber(out, step.height());
                Fields.writeNumber(out, step.orphanings());
                Fields.writeNumber(out, step.position() + 1L);
                out.writeFixed(received.id());
            }
        }
    }

    private static LogEntry read(ByteReader in) {
        int flags = in.readU8();
        boolean ofAssets = (flags & OF_ASSETS) != 0;
        boolean hasTimedId = (flags & TIMED_ID) != 0;
        String state = Fields.readText(in);
        int version = Fields.readInt(in);
        if ((flags & RECEIVED) == 0) {
            return new LogEntry.Sent(
                    TransferRows.id(in.readBytes(ID_BYTES)),
                    version,
                    TransferState.ofCode(state),
                    ofAssets,
                    hasTimedId);
        }
        long atMillis = Fields.readNumber(in);
        Origin origin = flags >>> ORIGIN_SHIFT == 0 ? null : ORIGINS.get((flags >>> ORIGIN_SHIFT) - 1);
        BlockHash network = masked(BlockHash.of(Fields.readHash(in)), origin);
        BlockHash block = BlockHash.of(Fields.readHash(in));
        long blockAtMillis = Fields.readNumber(in);
        long height = Fields.readNumber(in);
        int orphanings = Fields.readInt(in);
        int position = Fields.readInt(in) - 1;
        ReceivedStep step = new ReceivedStep(
                ReceivedState.ofCode(state), version, orphanings, height, position, block, blockAtMillis);
        return new LogEntry.Received(
                network, Hash.of(Fields.readHash(in)), step, atMillis, ofAssets, hasTimedId, origin);
    }

    /**
     * Inverts the first byte of the network for coins from a hold, and so restores it too. Release 0.8 would announce
     * them also to a listener that credits their take, but it skips an entry whose network is not its payment's.
     */
    private static BlockHash masked(BlockHash network, @Nullable Origin origin) {
        if (origin == null) {
            return network;
        }
        byte[] bytes = network.toBytes();
        bytes[0] = (byte) ~bytes[0];
        return BlockHash.of(bytes);
    }
}
