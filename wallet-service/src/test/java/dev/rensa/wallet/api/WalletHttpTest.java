package dev.rensa.wallet.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.jboss.resteasy.reactive.server.vertx.VertxInputStream;
import org.junit.jupiter.api.Test;

class WalletHttpTest {

    private final WalletHttp rules = new WalletHttp(() -> {
        throw new UnsupportedOperationException();
    });

    @Test
    void shouldExpectAClientThatHangsUpButNotAFailingDisk() {
        IOException ofClient = new IOException("Connection reset");
        ofClient.setStackTrace(
                new StackTraceElement[] {new StackTraceElement(VertxInputStream.class.getName(), "read", null, 1)});

        assertThat(rules.refusal(ofClient)).isNotNull();
        assertThat(rules.refusal(new IOException("No space left on device"))).isNull();
    }
}
