package dev.rensa.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.cli.terminal.Terminal;
import dev.rensa.client.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IsolationWarningTest {

    private static final OutsideLinks JOINED = OutsideLinks.NONE.with(LinkEntry.PEERS, "192.0.2.10:7401");

    @ParameterizedTest
    @ValueSource(strings = {"", "{\"nodeKey\":\"key-8082\"}"})
    void shouldWarnAMinerWithoutAPeerOnAnotherMachine(String peers) {
        assertThat(warning(JOINED, nodes("null", peers)))
                .contains("reaches no other machine", "can be undone", "192.0.2.10:7401");
    }

    @Test
    void shouldNotSayThatAQuorumUndoesPayments() {
        assertThat(warning(JOINED, nodes("\"follower\"", "")))
                .contains("reaches no other machine")
                .doesNotContain("undone");
    }

    @Test
    void shouldBeSilentWhenConnectedOrNotJoinedOrDown() {
        assertThat(warning(JOINED, nodes("null", "{\"nodeKey\":\"other\"}"))).isEmpty();
        assertThat(warning(OutsideLinks.NONE, nodes("null", ""))).isEmpty();
        assertThat(warning(JOINED, _ -> Optional.empty())).isEmpty();
    }

    private static Function<URI, Optional<JsonObject>> nodes(String role, String peers) {
        return uri -> Optional.of(JsonObject.parse(
                uri.getPath().equals("/peers")
                        ? "{\"peers\":[" + peers + "]}"
                        : "{\"nodeKey\":\"key-" + uri.getPort() + "\",\"role\":" + role + "}"));
    }

    private static String warning(OutsideLinks links, Function<URI, Optional<JsonObject>> nodes) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        InputStream in = InputStream.nullInputStream();
        Terminal terminal = new Terminal(in, new PrintStream(out), new PrintStream(err), Map.of(), false);

        IsolationWarning.print(NetworkSettings.defaults(0).with(links), terminal, nodes);

        assertThat(out.size()).isZero();
        return err.toString(StandardCharsets.UTF_8);
    }
}
