package dev.rensa.service.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class AnswerLimitTest {

    private final Vertx vertx = Vertx.vertx();
    private final HttpClient client = vertx.createHttpClient();

    @AfterEach
    void close() {
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }

    @Test
    void shouldEndOnlyAnAnswerThatIsTooLarge() throws Exception {
        assertThat(read(9, true, Duration.ofHours(1))).isEqualTo(9 << 20);
        assertThatThrownBy(() -> read(70, true, Duration.ofHours(1))).hasStackTraceContaining("larger than");
    }

    @Test
    void shouldEndAnAnswerThatStalls() {
        assertThatThrownBy(() -> read(1, false, Duration.ofMillis(1))).hasStackTraceContaining("does not end");
    }

    @Test
    void shouldKeepAnAnswerFromTheMultipartDecoder() throws Exception {
        HttpClientResponse answer = vertx.createHttpServer()
                .requestHandler(request -> request.response()
                        .putHeader("Content-Type", "Multipart/form-data; boundary=a")
                        .end("--a--"))
                .listen(0, "127.0.0.1")
                .compose(server -> client.request(HttpMethod.GET, server.actualPort(), "127.0.0.1", "/status"))
                .compose(request -> {
                    new AnswerLimit(Duration.ofHours(1)).accept(request);
                    return request.send();
                })
                .toCompletionStage()
                .toCompletableFuture()
                .get();

        assertThat(answer.getHeader("Content-Type")).isNull();
    }

    private int read(int mebibytes, boolean ends, Duration timeout) throws Exception {
        Buffer chunk = Buffer.buffer(new byte[1 << 20]);
        return vertx.createHttpServer()
                .requestHandler(request -> {
                    request.response().setChunked(true);
                    for (int i = 0; i < mebibytes; i++) {
                        request.response().write(chunk);
                    }
                    if (ends) {
                        request.response().end();
                    }
                })
                .listen(0, "127.0.0.1")
                .compose(server -> client.request(HttpMethod.GET, server.actualPort(), "127.0.0.1", "/status"))
                .compose(request -> {
                    new AnswerLimit(timeout).accept(request);
                    return request.send().compose(HttpClientResponse::body);
                })
                .toCompletionStage()
                .toCompletableFuture()
                .get()
                .length();
    }
}
