package dev.rensa.explorer.api.query;

import dev.rensa.explorer.api.view.PassportInfo;
import dev.rensa.explorer.api.view.PassportInfo.NodeExplanation;
import dev.rensa.explorer.api.view.PassportInfo.NodePages;
import dev.rensa.explorer.api.view.PassportInfo.StampInfo;
import dev.rensa.explorer.history.HistoryStore;
import dev.rensa.explorer.passport.PassportCache;
import dev.rensa.explorer.passport.TransactionObservation;
import dev.rensa.protocol.crypto.TransactionId;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Puts a transaction's passport together. */
@ApplicationScoped
public class PassportReader {

    private final PassportCache book;
    private final HistoryStore history;
    private final NodeQueries nodes;

    PassportReader(PassportCache book, HistoryStore history, NodeQueries nodes) {
        this.book = book;
        this.history = history;
        this.nodes = nodes;
    }

    /** When each node admitted, mined, lost and dropped a transaction, with reasons; and what nodes say of it now. */
    public PassportInfo passport(TransactionId id) {
        // The store may lack the last second, and memory lacks events from before the last start. Another explorer may
        // have written the store, so an event can appear in both with different times.
        List<TransactionObservation> kept = history.stamps(id);
        List<TransactionObservation> stamps = Stream.concat(
                        kept.stream(),
                        book.stamps(id).stream().filter(stamp -> kept.stream().noneMatch(stamp::isSameAs)))
                .sorted(Comparator.comparingLong(TransactionObservation::timeMillis))
                .toList();
        List<NodeExplanation> explanations = nodes.explanations(id).stream()
                .map(answer -> new NodeExplanation(
                        answer.node().identity(), answer.node().name(), answer.value()))
                .toList();
        Long first = stamps.isEmpty() ? null : stamps.getFirst().timeMillis();
        return new PassportInfo(id.toHex(), first, pages(stamps), explanations);
    }

    Stream<TransactionId> ids(String hexPrefix, int limit) {
        return Stream.concat(book.newestIds().stream(), history.stampedIds(hexPrefix, limit).stream())
                .filter(id -> id.toHex().startsWith(hexPrefix));
    }

    private static List<NodePages> pages(List<TransactionObservation> stamps) {
        Map<String, List<TransactionObservation>> byNode = new LinkedHashMap<>();
        stamps.forEach(stamp ->
                byNode.computeIfAbsent(stamp.nodeKey(), _ -> new ArrayList<>()).add(stamp));
        return byNode.values().stream()
                .map(own -> new NodePages(
                        own.getFirst().nodeKey(),
                        own.getLast().node(),
                        own.getFirst().timeMillis() - stamps.getFirst().timeMillis(),
                        own.stream().map(PassportReader::stamp).toList()))
                .toList();
    }

    private static StampInfo stamp(TransactionObservation stamp) {
        return new StampInfo(stamp.timeMillis(), stamp.state(), stamp.code(), stamp.successor(), stamp.block());
    }
}
