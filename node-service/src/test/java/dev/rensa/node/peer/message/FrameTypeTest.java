package dev.rensa.node.peer.message;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.peer.MessageSamples;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The table of messages is complete and agrees with itself. */
class FrameTypeTest {

    @Test
    void shouldHaveOneRowForEachMessage() {
        List<Class<?>> rows = Arrays.stream(FrameType.values())
                .filter(type -> !type.isHandshake())
                .<Class<?>>map(type -> type.codec().message())
                .toList();

        assertThat(rows).containsExactlyInAnyOrder(Message.class.getPermittedSubclasses());
    }

    /** The tests of the codec go through the samples. A consensus payload has any length, and its test is its own. */
    @Test
    void shouldHaveASampleForEachMessage() {
        Set<Class<?>> tested =
                MessageSamples.all().values().stream().map(Object::getClass).collect(Collectors.toSet());
        tested.add(Message.Consensus.class);

        assertThat(tested).containsExactlyInAnyOrder(Message.class.getPermittedSubclasses());
    }

    @Test
    void shouldHaveAnAnswerForEachRequest() {
        for (FrameType type : FrameType.values()) {
            assertThat(type.answer() != null).as("%s", type).isEqualTo(type.isRequest());
        }
    }

    @Test
    void shouldExpectAboutAsManyBytesAsAMessageTakes() {
        MessageSamples.all()
                .forEach((kind, message) -> assertThat(MessageCodec.expectedBytes(message))
                        .as(kind)
                        .isBetween(MessageCodec.encode(message).length, MessageCodec.encode(message).length + 64));
    }
}
