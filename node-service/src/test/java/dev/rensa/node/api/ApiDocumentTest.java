package dev.rensa.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.protocol.api.TransactionRequest;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.protocol.transaction.Transaction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Reads the example of docs/reference/api-node.md as the node reads a request. */
class ApiDocumentTest {

    private static final Path DOCUMENTS = Path.of("..", "docs");

    @Test
    void shouldShowTheTransactionOfTheProtocolAsJson() throws IOException {
        ObjectMapper json = new ObjectMapper();
        new NodeHttp(
                        () -> new ApiSettings(Optional.empty(), Optional.empty(), 1_000, 10, Set.of()),
                        () -> TestNetwork.GENESIS)
                .customize(json);
        String example = only("reference/api-node.md", "```json\n(.*?)```");
        String id = only("internals/protocol.md", "(?m)^id +([0-9a-f]{64})$");

        Transaction transaction = TransactionRequests.ofJson(
                json.readValue(example, TransactionRequest.class),
                DevelopmentGenesis.get().addressPrefix());

        assertThat(transaction.id().toHex()).isEqualTo(id);
        assertThat(transaction.isSignedFor(DevelopmentGenesis.get().networkHash()))
                .isTrue();
    }

    private static String only(String document, String pattern) throws IOException {
        Matcher matcher =
                Pattern.compile(pattern, Pattern.DOTALL).matcher(Files.readString(DOCUMENTS.resolve(document)));
        assertThat(matcher.find()).as("%s holds %s", document, pattern).isTrue();
        String found = matcher.group(1);
        assertThat(matcher.find()).as("a second %s in %s", pattern, document).isFalse();
        return found;
    }
}
