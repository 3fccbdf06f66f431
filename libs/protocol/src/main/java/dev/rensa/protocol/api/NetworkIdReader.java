package dev.rensa.protocol.api;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.deser.std.StdScalarDeserializer;
import java.io.IOException;
import java.util.HexFormat;

/**
 * Reads a network id as eight hexadecimal digits. Nodes of version 0.1 write it as a signed number. Both forms occur
 * during a rolling upgrade.
 */
final class NetworkIdReader extends StdScalarDeserializer<String> {

    private static final long serialVersionUID = 1L;

    NetworkIdReader() {
        super(String.class);
    }

    @Override
    public String deserialize(JsonParser parser, DeserializationContext context) throws IOException {
        return parser.hasToken(JsonToken.VALUE_NUMBER_INT)
                ? HexFormat.of().toHexDigits(parser.getIntValue())
                : _parseString(parser, context, this);
    }
}
