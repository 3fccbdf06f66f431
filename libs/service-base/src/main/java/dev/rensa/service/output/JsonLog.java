package dev.rensa.service.output;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.rensa.protocol.text.Printable;
import dev.rensa.service.trace.TraceIds;
import io.quarkus.logging.LoggingFilter;
import io.smallrye.config.ConfigSourceInterceptor;
import io.smallrye.config.ConfigSourceInterceptorContext;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.Priorities;
import jakarta.annotation.Priority;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Serial;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.logging.Filter;
import java.util.logging.LogRecord;
import org.jboss.logmanager.ExtLogRecord;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the message of each log record with the whole record as one line of JSON. Only an extension can give Quarkus
 * a formatter, but a filter is also in place before the first line of the start.
 *
 * <p>The extension {@code quarkus-logging-json} cannot replace this class. It escapes only quotation marks, backslashes
 * and the characters below U+0020. A memo could then break a line with U+0085 or U+2028, or reverse it with U+202E. The
 * extension cannot change the finished line. A filter that escapes these characters earlier would change the values of
 * {@code message} and {@code stackTrace}. {@link Settings} would have to stay too.
 */
@LoggingFilter(name = JsonLog.JSON)
public final class JsonLog implements Filter {

    public static final String SETTING = "rensa.log.format";
    public static final String TEXT = "text";
    public static final String JSON = "json";

    /** The log manager has a JSON formatter, but its class loader cannot see the JSON library that it needs. */
    private final JsonFactory json = new JsonFactory();

    @Override
    public boolean isLoggable(LogRecord record) {
        if (record instanceof ExtLogRecord entry) {
            // JSON permits line separators and some control characters in a text. Their escapes are valid JSON too.
            entry.setMessage(Printable.line(toJson(entry)), ExtLogRecord.FormatStyle.NO_FORMAT);
            entry.setThrown(null);
        }
        return true;
    }

    /** The fields have the names that Quarkus' extension for JSON logs uses. */
    @SuppressWarnings("deprecation") // The replacement of getFormattedMessage needs a formatter.
    private String toJson(ExtLogRecord entry) {
        StringWriter line = new StringWriter();
        try (JsonGenerator fields = json.createGenerator(line)) {
            fields.writeStartObject();
            fields.writeStringField("timestamp", entry.getInstant().toString());
            fields.writeStringField("level", entry.getLevel().getName());
            fields.writeStringField("loggerName", entry.getLoggerName());
            fields.writeStringField("threadName", entry.getThreadName());
            fields.writeStringField("message", entry.getFormattedMessage());
            String traceId = TraceIds.of(entry);
            if (traceId != null) {
                fields.writeStringField(TraceIds.LOG_KEY, traceId);
            }
            if (entry.getThrown() != null) {
                StringWriter trace = new StringWriter();
                entry.getThrown().printStackTrace(new PrintWriter(trace));
                fields.writeStringField("stackTrace", trace.toString());
            }
            fields.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return line.toString();
    }

    /** Derives the settings of Quarkus' console from {@value JsonLog#SETTING}. */
    @Priority(Priorities.APPLICATION - 1)
    public static final class Settings implements ConfigSourceInterceptor {

        @Serial
        private static final long serialVersionUID = 1L;

        /** Quarkus reports an invalid configuration without any filter, so the format keeps the exception. */
        private static final Map<String, String> FOR_JSON = Map.of(
                "quarkus.log.console.filter", JSON,
                "quarkus.log.console.format", "%s%e%n",
                "quarkus.console.color", "false");

        @Override
        public @Nullable ConfigValue getValue(ConfigSourceInterceptorContext context, String name) {
            String value = FOR_JSON.get(name);
            ConfigValue format = value == null ? null : context.proceed(SETTING);
            return format != null && JSON.equals(format.getValue())
                    ? format.withName(name).withValue(value)
                    : context.proceed(name);
        }
    }
}
