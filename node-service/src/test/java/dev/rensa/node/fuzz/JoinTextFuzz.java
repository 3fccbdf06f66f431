package dev.rensa.node.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.member.InvalidJoinTextException;
import dev.rensa.protocol.member.JoinText;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;

/** Join texts. An input is also tried as the content of a text, because few mutations would pass the checksum. */
public final class JoinTextFuzz {

    /** More than any text holds. */
    private static final int MAX_CONTENT_BYTES = 2_000;

    private JoinTextFuzz() {}

    public static void fuzzerTestOneInput(byte[] input) {
        byte[] content = Arrays.copyOf(input, Math.min(input.length, MAX_CONTENT_BYTES));
        byte[] bytes = Arrays.copyOf(content, content.length + 4);
        System.arraycopy(Sha256.taggedHash("rensa/join-text", content), 0, bytes, content.length, 4);
        FuzzCheck.bounded(input, () -> {
            check(new String(input, UTF_8));
            check("join" + new BigInteger(1, bytes).toString(36));
        });
    }

    private static void check(String word) {
        JoinText text;
        try {
            text = JoinText.parse(word);
        } catch (InvalidJoinTextException e) {
            assertThat(e.getMessage()).isNotBlank();
            return;
        }
        assertThat(JoinText.parse(text.toString())).isEqualTo(text);
    }

    static List<byte[]> seeds() {
        String word = InvitationFuzz.TEXT.toString();
        byte[] bytes = new BigInteger(word.substring("join".length()), 36).toByteArray();
        return List.of(word.getBytes(UTF_8), Arrays.copyOf(bytes, bytes.length - 4));
    }
}
