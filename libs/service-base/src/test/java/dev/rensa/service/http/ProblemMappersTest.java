package dev.rensa.service.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.protocol.api.Problem;
import dev.rensa.protocol.verdict.RejectionReason;
import io.quarkus.runtime.configuration.MemorySize;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What failed requests leave in the log. */
class ProblemMappersTest {
    private final ProblemMappers mappers = mappers();
    private final Logger log = Logger.getLogger(ProblemMappers.class.getName());
    private final Lines lines = new Lines();

    @BeforeEach
    void listen() {
        log.addHandler(lines);
    }

    @AfterEach
    void stopListening() {
        log.removeHandler(lines);
    }

    @Test
    void shouldNotLogWhatTheServiceExpects() {
        assertThat(codeOf(mappers.map(new IOException("Broken pipe")))).isEqualTo("malformed-request");
        assertThat(codeOf(mappers.map(new CompletionException(new IOException("Broken pipe")))))
                .isEqualTo("malformed-request");

        assertThat(lines.written).isEmpty();
    }

    @Test
    void shouldFindAProblemThatALibraryHasWrapped() {
        ProblemException problem = new ProblemException(HttpProblem.NOT_READY, "later").withHeader("Retry-After", 3);

        Response response = mappers.map(new IllegalStateException(problem));

        assertThat(response.getStatus()).isEqualTo(503);
        assertThat(response.getHeaderString("Retry-After")).isEqualTo("3");
        assertThat(lines.written).isEmpty();
    }

    @Test
    void shouldLogABoundedNumberOfOurOwnFailures() {
        for (int i = 0; i < 10 * ProblemMappers.FAILURES_PER_MINUTE; i++) {
            assertThat(codeOf(mappers.map(new IllegalStateException("a defect"))))
                    .isEqualTo("internal-error");
            assertThat(codeOf(mappers.map(new UncheckedIOException(new IOException("a defect of the disk")))))
                    .isEqualTo("storage-failure");
        }

        assertThat(lines.written)
                .hasSize(ProblemMappers.FAILURES_PER_MINUTE)
                .allSatisfy(line -> assertThat(line.getThrown()).isNotNull());
    }

    private static ProblemMappers mappers() {
        HttpRules rules = new Rules();
        BodySizeGuard sizes = new BodySizeGuard(rules, new MemorySize(BigInteger.TEN));
        return new ProblemMappers(rules, new StatusProblems(new Routes(List.of()), rules, sizes));
    }

    private static final class Rules implements HttpRules {
        @Override
        public String service() {
            return "service";
        }

        @Override
        public void customize(ObjectMapper json) {}

        @Override
        public QueryRules queries() {
            throw new UnsupportedOperationException();
        }

        @Override
        public @Nullable ProblemException refusal(Throwable e) {
            return e instanceof IOException ? StatusProblems.unreadable() : null;
        }

        @Override
        public @Nullable ProblemException failure(Throwable e) {
            return e instanceof UncheckedIOException
                    ? new ProblemException(RejectionReason.STORAGE_FAILURE, "the disk")
                    : null;
        }
    }

    private static String codeOf(Response response) {
        return ((Problem) response.getEntity()).code();
    }

    private static final class Lines extends Handler {
        private final List<LogRecord> written = new ArrayList<>();

        @Override
        public void publish(LogRecord line) {
            if (line.getLevel().intValue() >= Level.INFO.intValue()) {
                written.add(line);
            }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }
}
