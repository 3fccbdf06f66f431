package dev.rensa.network.story;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rensa.fixture.Patience;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Follows the wallet's events, and checks that each later stream repeats them with the same numbers. */
final class StoryEvents {

    static final List<String> NAMES = List.of("transfer", "received", "asset-transfer", "asset-received", "chain");

    private static final String ALL = "/events?types=" + String.join(",", NAMES);

    private final StoryWallet wallet;
    private final Transcript transcript;
    private final List<Event> seen = new ArrayList<>();
    private String position = "0";

    private record Event(String id, String name, JsonNode data) {
        String field(String field) {
            return data.path(field).asText();
        }
    }

    StoryEvents(StoryWallet wallet, Transcript transcript) {
        this.wallet = wallet;
        this.transcript = transcript;
    }

    /**
     * Records the events since the last call, and returns their data. Payments that are under way together take turns
     * in any order, so the events are sorted by payment.
     */
    List<JsonNode> recordNew() {
        String end = read(ALL, _ -> true).getFirst().id();
        List<Event> news = withoutPositions(read(
                ALL + "&after=" + position,
                event -> event.id().equals(end) || event.name().equals("gap")));
        position = end;
        seen.addAll(news);
        assertThat(seen)
                .map(event -> event.data().path("sequence").asLong())
                .isSorted()
                .doesNotHaveDuplicates();

        List<Event> sorted =
                news.stream().sorted(Comparator.comparing(this::payment)).toList();
        sorted.forEach(event -> transcript.add("event " + event.name(), event.data()));
        return sorted.stream().map(Event::data).toList();
    }

    private String payment(Event event) {
        return transcript.normalised(String.join(" ", event.name(), event.field("transferId"), event.field("id")));
    }

    /** The restored database does not know the last position, so the listener begins again. */
    void restartAfterGap() {
        assertThat(read(ALL + "&after=" + position, _ -> true)).map(Event::name).containsExactly("gap");
        seen.clear();
        position = "0";
    }

    void assertReplays() {
        assertReplay(ALL, _ -> true);
        assertReplay(
                "/events?wallet=" + wallet.id(Party.CUSTOMER),
                event -> !event.name().startsWith("asset")
                        && event.field("walletId").equals(wallet.id(Party.CUSTOMER)));
        assertFilter("/events?types=", "type");
        Party.ALL.stream()
                .map(wallet::id)
                .forEach(id -> assertReplay(
                        ALL + "&wallet=" + id,
                        event -> event.name().equals("chain")
                                || event.field("walletId").equals(id)));
        assertFilter("/events?types=transfer,asset-transfer&transfer=", "transferId");
    }

    private void assertFilter(String query, String field) {
        seen.stream()
                .map(event -> event.field(field))
                .filter(value -> !value.isEmpty())
                .distinct()
                .forEach(value ->
                        assertReplay(query + value, event -> event.field(field).equals(value)));
    }

    private void assertReplay(String query, Predicate<Event> filter) {
        List<Event> expected = seen.stream().filter(filter).toList();
        if (!expected.isEmpty()) {
            Set<String> ends = Set.copyOf(List.of(expected.getLast().id(), position));
            List<Event> replayed = withoutPositions(read(query + "&after=0", event -> ends.contains(event.id())));
            assertThat(replayed)
                    .map(Event::id)
                    .as(query)
                    .isEqualTo(expected.stream().map(Event::id).toList());
            for (int i = 0; i < expected.size(); i++) {
                assertThat(replayed.get(i)).as(query).isEqualTo(expected.get(i));
            }
        }
    }

    private static List<Event> withoutPositions(List<Event> events) {
        return events.stream().filter(event -> !event.name().equals("position")).toList();
    }

    /** An idle stream repeats its position, so the deadline is also checked when no payment is made. */
    private List<Event> read(String query, Predicate<Event> isLast) {
        Instant deadline = Instant.now().plus(Patience.BOUND);
        List<Event> events = new ArrayList<>();
        Map<String, String> fields = new HashMap<>();
        try (Stream<String> stream = wallet.http().lines(query)) {
            for (Iterator<String> lines = stream.iterator();
                    lines.hasNext() && Instant.now().isBefore(deadline); ) {
                String[] field = lines.next().split(":", 2);
                if (field.length == 2) {
                    fields.put(field[0], field[1].strip());
                } else if (fields.containsKey("data")) {
                    events.add(new Event(fields.get("id"), fields.get("event"), StoryHttp.parse(fields.get("data"))));
                    fields.clear();
                    if (isLast.test(events.getLast())) {
                        return events;
                    }
                }
            }
        }
        throw new AssertionError("The stream " + query + " lacks its last event: "
                + events.stream().map(Event::id).toList() + fields);
    }
}
