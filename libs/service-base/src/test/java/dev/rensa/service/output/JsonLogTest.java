package dev.rensa.service.output;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.time.OffsetDateTime;
import org.jboss.logmanager.ExtLogRecord;
import org.jboss.logmanager.Level;
import org.jboss.logmanager.formatters.PatternFormatter;
import org.junit.jupiter.api.Test;

class JsonLogTest {
    private static final String FORGERY = "100%s {0}\"}\n{\"level\":\"INFO\"}\r\u001b[2K\u2028\u0085\udb40\udc67家賃\\";

    @Test
    void shouldWriteARecordWithItsExceptionAsOneLine() throws IOException {
        ExtLogRecord record = new ExtLogRecord(Level.WARN, "memo %s", ExtLogRecord.FormatStyle.PRINTF, "test");
        record.setLoggerName("dev.rensa.audit");
        record.putMdc("traceId", "4bf9");
        record.setParameters(new Object[] {FORGERY});
        record.setThrown(new IllegalStateException("outer", new IllegalArgumentException(FORGERY)));

        assertThat(new JsonLog().isLoggable(record)).isTrue();
        String line = new PatternFormatter(console("json", "format")).format(record);

        assertThat(line).matches("\\{[^\\p{Cc}\\p{Zl}]*}\\n");
        JsonNode json = new ObjectMapper().readTree(line);
        assertThat(json.path("message").asText()).isEqualTo("memo " + FORGERY);
        assertThat(json.path("traceId").asText()).isEqualTo("4bf9");
        assertThat(json.path("level").asText()).isEqualTo("WARN");
        assertThat(json.path("loggerName").asText()).isEqualTo("dev.rensa.audit");
        assertThat(json.path("stackTrace").asText()).contains("outer", FORGERY, "JsonLogTest");
        assertThat(OffsetDateTime.parse(json.path("timestamp").asText()).toInstant())
                .isEqualTo(record.getInstant());
    }

    @Test
    void shouldReplaceTheConsolesFilterOnlyForJson() {
        assertThat(console("json", "filter")).isEqualTo("json");
        assertThat(console("text", "filter")).isEqualTo("printable");
        assertThat(console("text", "format")).isEqualTo("%d %s%n");
    }

    private static String console(String format, String setting) {
        SmallRyeConfig config = new SmallRyeConfigBuilder()
                .addDiscoveredInterceptors()
                .withDefaultValue("rensa.log.format", format)
                .withDefaultValue("quarkus.log.console.filter", "printable")
                .withDefaultValue("quarkus.log.console.format", "%d %s%n")
                .build();
        return config.getValue("quarkus.log.console." + setting, String.class);
    }
}
