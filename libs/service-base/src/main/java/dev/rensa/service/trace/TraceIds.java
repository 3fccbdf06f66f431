package dev.rensa.service.trace;

import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jboss.logmanager.ExtLogRecord;
import org.jboss.logmanager.MDC;
import org.jspecify.annotations.Nullable;

/** Reads, makes and passes on trace ids. An id is 32 hex digits in lower case, and no secret. */
public final class TraceIds {

    /** The request header of W3C Trace Context. */
    public static final String TRACEPARENT = "traceparent";

    /** The key in a log record's diagnostic context, and the id's name in a log line. */
    public static final String LOG_KEY = "traceId";

    /** Section 3.2 of the standard: zeros are no id, version ff is invalid, and only later versions have more fields. */
    private static final Pattern HEADER = Pattern.compile(
            "(?!ff|00.{54})[0-9a-f]{2}-(?!0{32})([0-9a-f]{32})-(?!0{16})[0-9a-f]{16}-[0-9a-f]{2}(-.*)?");

    private TraceIds() {}

    /** The id in a {@code traceparent}. The standard tells a receiver to ignore an invalid header. */
    public static Optional<String> parse(String traceparent) {
        Matcher fields = HEADER.matcher(traceparent);
        return fields.matches() ? Optional.of(fields.group(1)) : Optional.empty();
    }

    public static String random() {
        return randomDigits() + randomDigits();
    }

    /** The header for one call within a trace. It is marked as sampled, or most receivers would not record the call. */
    public static String traceparent(String traceId) {
        return "00-" + traceId + "-" + randomDigits() + "-01";
    }

    /** Names the trace of the current request. Quarkus takes the name along to each thread that works on the request. */
    public static void enter(String traceId) {
        MDC.put(LOG_KEY, traceId);
    }

    /** Runs work outside its request, so that its log lines have the request's trace, or none without one. */
    public static void runIn(@Nullable String traceId, Runnable work) {
        String outer = current();
        set(traceId);
        try {
            work.run();
        } finally {
            set(outer);
        }
    }

    private static void set(@Nullable String traceId) {
        if (traceId == null) {
            MDC.remove(LOG_KEY);
        } else {
            MDC.put(LOG_KEY, traceId);
        }
    }

    /** The trace of the request that this thread works on. Null outside requests, and in a service without traces. */
    public static @Nullable String current() {
        return MDC.get(LOG_KEY);
    }

    /** The trace of the request that has written a log record. */
    public static @Nullable String of(ExtLogRecord entry) {
        return entry.getMdc(LOG_KEY);
    }

    private static String randomDigits() {
        long bits = ThreadLocalRandom.current().nextLong();
        return HexFormat.of().toHexDigits(bits == 0 ? 1 : bits);
    }
}
