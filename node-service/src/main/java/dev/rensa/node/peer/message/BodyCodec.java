package dev.rensa.node.peer.message;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * How the body of one type of message is written and read.
 *
 * @param message the class of the message
 * @param writer appends the body; throws {@link IllegalArgumentException} if a list is longer than its limit
 * @param reader reads the body; throws {@link dev.rensa.protocol.codec.MalformedException} if its form is not canonical
 * @param size about how many bytes the body takes; exact for long messages
 */
record BodyCodec<M extends Message>(
        Class<M> message, BiConsumer<ByteWriter, M> writer, Function<ByteReader, M> reader, ToIntFunction<M> size) {

    void write(ByteWriter output, Message body) {
        writer.accept(output, message.cast(body));
    }

    M read(ByteReader input) {
        return reader.apply(input);
    }

    int sizeOf(Message body) {
        return size.applyAsInt(message.cast(body));
    }

    /**
     * A list that is to be written.
     *
     * @throws IllegalArgumentException if it is longer than a message may hold: the sender's own mistake
     */
    static <T> List<T> within(int maximum, List<T> elements) {
        if (elements.size() > maximum) {
            throw new IllegalArgumentException(
                    "a message of " + elements.size() + " elements exceeds its limit of " + maximum);
        }
        return elements;
    }
}
