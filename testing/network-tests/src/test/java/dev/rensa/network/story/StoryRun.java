package dev.rensa.network.story;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.rensa.network.cluster.ServiceProgram;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Random;

/** What one build needs to play a part of the story. */
record StoryRun(
        Path home, ServiceProgram program, Database database, Random random, ZoneOffset zone, Transcript transcript) {

    private static final List<String> MEMOS = List.of("", "rent", "Rent", "入金", "=50% \"off\", today");

    enum Database {
        SQLITE,
        POSTGRES
    }

    <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** A memo as a JSON text. Few memos exist, so that a search finds several payments. */
    TextNode memo() {
        return TextNode.valueOf(oneOf(MEMOS));
    }

    int amount() {
        return random.nextInt(10, 50);
    }

    LocalDate today() {
        return LocalDate.now(zone);
    }
}
