package dev.rensa.service.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.logging.Level;
import org.jboss.logmanager.ExtLogRecord;
import org.jboss.logmanager.formatters.PatternFormatter;
import org.junit.jupiter.api.Test;

class PrintableLogTest {
    private static final String FORGERY = "100%\nINFO paid\r\u001b[2K\u2028家賃";

    @Test
    void shouldKeepAParameterInsideItsEntry() {
        ExtLogRecord record = record("memo %s");
        record.setParameters(new Object[] {FORGERY});

        assertThat(logged(record)).isEqualTo("INFO memo 100%\n\tINFO paid\\u000d\\u001b[2K\\u2028家賃\n");
    }

    @Test
    void shouldKeepTheMessageOfACauseInsideItsEntry() {
        ExtLogRecord record = record("failed");
        record.setThrown(new IllegalStateException("outer", new IllegalArgumentException(FORGERY)));

        String logged = logged(record);

        assertThat(logged).contains("outer", "INFO paid", "PrintableLogTest").doesNotContain("\u001b");
        assertThat(logged.lines().skip(1)).allMatch(line -> line.startsWith("\t"));
    }

    @Test
    void shouldLeaveAnOrdinaryExceptionToTheFormatter() {
        ExtLogRecord record = record("failed");
        record.setThrown(new IllegalStateException("plain"));

        logged(record);

        assertThat(record.getThrown()).hasMessage("plain");
    }

    @Test
    void shouldEndTheLineOfARequestWithItsTrace() {
        ExtLogRecord record = record("paid");
        record.putMdc("traceId", "4bf9");

        assertThat(logged(record)).isEqualTo("INFO paid [traceId=4bf9]\n");
    }

    private static ExtLogRecord record(String format) {
        return new ExtLogRecord(Level.INFO, format, ExtLogRecord.FormatStyle.PRINTF, "test");
    }

    private static String logged(ExtLogRecord record) {
        assertThat(new PrintableLog().isLoggable(record)).isTrue();
        return new PatternFormatter("%p %s%e%n").format(record);
    }
}
