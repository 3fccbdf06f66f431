package dev.rensa.client.view;

import dev.rensa.client.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One page of a list. {@link #all()} reads on through the following pages.
 *
 * @param <T> the type of its items
 */
public final class Page<T> {

    private final JsonObject json;
    private final List<T> items;
    private final Function<String, Page<T>> reader;

    /**
     * Creates a page.
     *
     * @param reader reads the page at a cursor
     */
    public Page(JsonObject json, List<T> items, Function<String, Page<T>> reader) {
        this.json = json;
        this.items = List.copyOf(items);
        this.reader = reader;
    }

    /** The items of this page. */
    public List<T> items() {
        return items;
    }

    /** Where the next page begins; empty on the last page. */
    public Optional<String> cursor() {
        return json.find("next").map(String::valueOf);
    }

    /** Asks the wallet for the next page, which may have no items. */
    public Optional<Page<T>> next() {
        return cursor().map(reader);
    }

    /** The items of this page and of all following ones. A page is read when the stream reaches it. */
    public Stream<T> all() {
        return Stream.iterate(Optional.of(this), Optional::isPresent, page -> page.flatMap(Page::next))
                .flatMap(page -> page.orElseThrow().items.stream());
    }

    /** The wallet's whole answer. */
    public JsonObject json() {
        return json;
    }
}
