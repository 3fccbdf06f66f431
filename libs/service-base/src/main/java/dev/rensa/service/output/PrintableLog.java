package dev.rensa.service.output;

import dev.rensa.protocol.text.Printable;
import dev.rensa.service.trace.TraceIds;
import io.quarkus.logging.LoggingFilter;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.logging.Filter;
import java.util.logging.LogRecord;
import org.jboss.logmanager.ExtLogRecord;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites log records, so that only the logger begins a line, and a request's lines end with its trace id. Services
 * name it in quarkus.log.console.filter.
 */
@LoggingFilter(name = "printable")
public final class PrintableLog implements Filter {

    @Override
    @SuppressWarnings("deprecation") // Its replacement needs a formatter, and a filter has none.
    public boolean isLoggable(LogRecord record) {
        if (record instanceof ExtLogRecord entry) {
            String message = String.valueOf(entry.getFormattedMessage());
            String traceId = TraceIds.of(entry);
            if (traceId != null) {
                message += " [" + TraceIds.LOG_KEY + "=" + traceId + "]";
            }
            Throwable thrown = entry.getThrown();
            if (thrown != null && isUnprintable(thrown, Collections.newSetFromMap(new IdentityHashMap<>()))) {
                // The message of an exception cannot be changed, so its trace becomes part of the entry.
                StringWriter trace = new StringWriter();
                thrown.printStackTrace(new PrintWriter(trace));
                message += ": " + trace;
                entry.setThrown(null);
            }
            if (traceId != null || !Printable.line(message).equals(message)) {
                entry.setMessage(Printable.entry(message), ExtLogRecord.FormatStyle.NO_FORMAT);
            }
        }
        return true;
    }

    private static boolean isUnprintable(@Nullable Throwable thrown, Set<Throwable> seen) {
        if (thrown == null || !seen.add(thrown)) {
            return false;
        }
        String text = thrown.toString();
        return !Printable.line(text).equals(text)
                || isUnprintable(thrown.getCause(), seen)
                || Arrays.stream(thrown.getSuppressed()).anyMatch(other -> isUnprintable(other, seen));
    }
}
