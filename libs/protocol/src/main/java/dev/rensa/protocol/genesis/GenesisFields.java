package dev.rensa.protocol.genesis;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.rensa.protocol.genesis.GenesisDocument.AddressAllocation;
import dev.rensa.protocol.genesis.GenesisDocument.QuorumDocument;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Checks that each field of a genesis document is there once, that none is null, and that there is no other. */
final class GenesisFields {

    private static final Set<String> DOCUMENT = namesOf(GenesisDocument.class);
    private static final Set<String> ALLOCATION = namesOf(AddressAllocation.class);
    private static final Set<String> QUORUM = namesOf(QuorumDocument.class);

    private static final Set<String> OPTIONAL = Set.of("quorum", "rules", "assetEntries");

    private GenesisFields() {}

    /**
     * Reads the first value of a parser. The types of the fields are not checked.
     *
     * @throws InvalidGenesisException with the line
     */
    static void check(JsonParser parser) throws IOException {
        if (parser.nextToken() == JsonToken.START_OBJECT) {
            checkObject(parser, DOCUMENT);
        }
    }

    /** Expects the parser at the object's opening brace, and leaves it at the closing one. */
    private static void checkObject(JsonParser parser, Set<String> expected) throws IOException {
        Set<String> seen = new HashSet<>();
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String name = parser.currentName();
            if (!expected.contains(name)) {
                throw refused(parser, "`" + name + "` is not a field of a genesis");
            }
            if (!seen.add(name)) {
                throw refused(parser, "`" + name + "` is given twice");
            }
            switch (parser.nextToken()) {
                case VALUE_NULL -> throw refused(parser, "`" + name + "` is null");
                case START_ARRAY -> checkElements(parser);
                case START_OBJECT -> checkInner(parser, name);
                default -> parser.skipChildren();
            }
        }
        Set<String> missing = new TreeSet<>(expected);
        missing.removeAll(seen);
        missing.removeAll(OPTIONAL);
        if (!missing.isEmpty()) {
            throw refused(parser, "missing: `" + String.join("`, `", missing) + "`");
        }
    }

    private static void checkInner(JsonParser parser, String name) throws IOException {
        if (name.equals("quorum")) {
            checkObject(parser, QUORUM);
        } else {
            parser.skipChildren();
        }
    }

    private static void checkElements(JsonParser parser) throws IOException {
        for (JsonToken token = parser.nextToken();
                token != null && token != JsonToken.END_ARRAY;
                token = parser.nextToken()) {
            if (token == JsonToken.START_OBJECT) {
                checkObject(parser, ALLOCATION);
            } else {
                parser.skipChildren();
            }
        }
    }

    private static InvalidGenesisException refused(JsonParser parser, String sentence) {
        return new InvalidGenesisException(
                "line " + parser.currentTokenLocation().getLineNr() + ": " + sentence);
    }

    private static Set<String> namesOf(Class<? extends Record> type) {
        return Arrays.stream(type.getRecordComponents())
                .map(component -> component.getName())
                .collect(Collectors.toUnmodifiableSet());
    }
}
