package dev.rensa.protocol.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DocumentTextTest {

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void shouldFollowTheByteOrderMark(Charset charset) throws CharacterCodingException {
        byte[] saved = "\uFEFFcafé 連鎖".getBytes(charset);

        assertThat(DocumentText.decode(saved)).isEqualTo("café 連鎖");
        assertThat(DocumentText.decodeExactly(saved)).isEqualTo("café 連鎖");
    }

    @Test
    void shouldRefuseAnotherEncodingWhereEveryCharacterCounts() {
        assertThatThrownBy(() -> DocumentText.decodeExactly("café".getBytes(StandardCharsets.ISO_8859_1)))
                .isInstanceOf(CharacterCodingException.class);
    }

    @Test
    void shouldRefuseAKeyFileOfRandomBytes() {
        assertThatThrownBy(() -> HeaderKey.ofFile(new byte[] {'k', (byte) 0x80}))
                .isInstanceOf(CharacterCodingException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"key\n", " key ", "\uFEFFkey\r\n"})
    void shouldReadAKeyAlikeFromAVariableAndFromAFile(String saved) throws CharacterCodingException {
        assertThat(HeaderKey.of(saved)).isEqualTo("key");
        assertThat(HeaderKey.ofFile(saved.getBytes(StandardCharsets.UTF_8))).isEqualTo("key");
    }
}
