package dev.rensa.service.http;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.deser.ContextualDeserializer;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads a field that may be left out, but not be null. It is for fields whose absence lifts a restriction, such as the
 * wallets of an API key: a client's unset variable must not grant everything.
 */
public final class NullRefusal extends JsonDeserializer<Object> implements ContextualDeserializer {

    private final @Nullable BeanProperty field;

    /** Jackson creates this one, and then asks it for the reader of each field. */
    public NullRefusal() {
        this(null);
    }

    private NullRefusal(@Nullable BeanProperty field) {
        this.field = field;
    }

    @Override
    public JsonDeserializer<?> createContextual(DeserializationContext context, BeanProperty property) {
        return new NullRefusal(property);
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
        return context.readValue(parser, Objects.requireNonNull(field).getType());
    }

    @Override
    public Object getNullValue(DeserializationContext context) {
        throw ProblemException.malformed("the field `"
                + Objects.requireNonNull(field).getName()
                + "` is null: give a value, or leave the field out to lift its restriction");
    }

    @Override
    public @Nullable Object getAbsentValue(DeserializationContext context) {
        return null;
    }
}
