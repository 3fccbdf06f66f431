package dev.rensa.node.quorum;

import dev.rensa.node.quorum.SearchResult.Fault;
import dev.rensa.node.quorum.SearchResult.Property;

/** Ends a search at the first broken property. */
final class SearchFault extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final Property property;

    SearchFault(Property property, String story) {
        super(story);
        this.property = property;
    }

    Fault fault() {
        return new Fault(property, getMessage());
    }
}
