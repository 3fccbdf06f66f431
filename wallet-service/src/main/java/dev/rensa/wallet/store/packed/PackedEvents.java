package dev.rensa.wallet.store.packed;

import dev.rensa.service.database.Dialect;
import dev.rensa.service.database.Sql;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** Reads the events of packed payments by their numbers, within one snapshot. */
public final class PackedEvents {
    private final Sql sql;
    private final Segments segments;
    private final Map<String, Long> resets = new HashMap<>();

    public PackedEvents(Sql sql, Dialect dialect) {
        this.sql = sql;
        this.segments = new Segments(sql, dialect);
    }

    /** An event with its payment. */
    public record Event(PackedPayment payment, PackedRow row) {}

    private record Span(long firstNumber, int segment) {}

    /**
     * The first wanted events above one number and up to another, in their order.
     *
     * @param transfer the only transfer, if there is one
     * @param wanted takes a payment and the state of its event
     */
    public List<Event> between(
            long above, long upTo, @Nullable String transfer, BiPredicate<PackedPayment, String> wanted, int limit)
            throws SQLException {
        NavigableMap<Long, Event> found = new TreeMap<>();
        Set<Integer> read = new HashSet<>();
        for (Span span : spans(above, upTo, transfer)) {
            if (found.headMap(span.firstNumber()).size() >= limit) {
                break;
            }
            if (!read.add(span.segment())) {
                continue;
            }
            for (PackedPayment payment : segments.read(span.segment(), id -> transfer == null || id.equals(transfer))) {
                for (PackedRow event : payment.events()) {
                    long number = event.number("seq");
                    if (number > above && number <= upTo && wanted.test(payment, event.text("state"))) {
                        found.put(number, new Event(payment, event));
                    }
                }
            }
        }
        return found.values().stream().limit(limit).toList();
    }

    private List<Span> spans(long above, long upTo, @Nullable String transfer) throws SQLException {
        if (transfer != null) {
            return segments.entriesOf(PaymentKind.TRANSFER, List.of(transfer)).stream()
                    .map(entry -> new Span(0, entry.segment()))
                    .toList();
        }
        return sql.query(
                "SELECT span, segment FROM packed_span WHERE span BETWEEN ? AND ? ORDER BY span",
                row -> new Span(row.getLong(1) * Segments.SPAN, row.getInt(2)),
                (above + 1) / Segments.SPAN,
                upTo / Segments.SPAN);
    }

    /** The row that the feed's query would select for an event, with the columns that it computes. */
    public PackedRow selected(Event event) throws SQLException {
        PackedRow payment = event.payment().selected();
        String state = event.row().text("state");
        Map<String, Object> joined = new HashMap<>(event.row().values());
        if (event.payment().kind() == PaymentKind.RECEIVED) {
            joined.put("undone", earlier(event, "seq", "orphaned"));
            return payment.with(joined);
        }
        joined.put("repeats", earlier(event, "version", state));
        Long before = payment.optionalNumber("resets_before");
        joined.put("resets", before == null ? resets(payment.text("network")) : before);
        String raw = payment.optionalText("raw");
        if (raw != null
                && payment.optionalText("operations") != null
                && (state.equals("mined") || state.equals("final"))) {
            joined.put("mined", raw);
        }
        return payment.with(joined);
    }

    private static long earlier(Event event, String order, String state) {
        return event.payment().events().stream()
                .filter(other -> other.number(order) < event.row().number(order)
                        && other.text("state").equals(state))
                .count();
    }

    private long resets(String network) throws SQLException {
        Long known = resets.get(network);
        if (known == null) {
            known = sql.number("SELECT resets FROM network WHERE hash = ?", network);
            resets.put(network, known);
        }
        return known;
    }
}
