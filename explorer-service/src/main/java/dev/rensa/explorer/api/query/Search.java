package dev.rensa.explorer.api.query;

import dev.rensa.explorer.api.problem.ExplorerProblem;
import dev.rensa.explorer.api.query.LedgerSearch.Placed;
import dev.rensa.explorer.api.view.NodeRef;
import dev.rensa.explorer.api.view.OtherNodeInfo;
import dev.rensa.explorer.api.view.SearchInfo;
import dev.rensa.explorer.api.view.SearchInfo.Match;
import dev.rensa.explorer.api.view.TransactionInfo;
import dev.rensa.explorer.index.ChainQueries;
import dev.rensa.explorer.observe.NodeDirectory;
import dev.rensa.explorer.tree.TreeTracker;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.address.InvalidAddressException;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.service.http.ProblemException;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds what a person pasted or typed: a height, a hash or its beginning, a transaction id, an address or its beginning, a
 * label, a node, an asset, a hold, a memo.
 */
@ApplicationScoped
public class Search {

    /** Matches of one search; a prefix that finds more is too short to mean one of them. */
    private static final int MAX_RESULTS = 20;

    /** One more shows that the results are incomplete. */
    private static final int MAX_READ = MAX_RESULTS + 1;

    /** Longest query: an address has 90 characters at most, and people paste blanks around it. */
    static final int MAX_QUERY_CHARACTERS = 200;

    /** Minimum length of a hexadecimal prefix. Shorter prefixes match too much. */
    private static final int MIN_PREFIX_DIGITS = 4;

    private static final Pattern HEX = Pattern.compile("[0-9a-f]{" + MIN_PREFIX_DIGITS + ",64}");

    /** Rows that are read to find the one whose end matches too. */
    private static final int MAX_CANDIDATES = 1_000;

    /** Characters of an address after the network's prefix. */
    private static final int ADDRESS_CHARACTERS = 60;

    private static final int HASH_DIGITS = 64;

    private final ChainQueries queries;
    private final NodeDirectory directory;
    private final ChainReader chain;
    private final Labels labels;
    private final AddressNames names;
    private final TreeTracker tree;
    private final TraceReader traces;
    private final NodeQueries nodes;
    private final LedgerSearch ledger;
    private final PeerReader peers;
    private final HoldReader holds;

    Search(
            ChainQueries queries,
            NodeDirectory directory,
            ChainReader chain,
            Labels labels,
            AddressNames names,
            TreeTracker tree,
            TraceReader traces,
            NodeQueries nodes,
            LedgerSearch ledger,
            PeerReader peers,
            HoldReader holds) {
        this.holds = holds;
        this.peers = peers;
        this.ledger = ledger;
        this.queries = queries;
        this.directory = directory;
        this.chain = chain;
        this.labels = labels;
        this.names = names;
        this.tree = tree;
        this.traces = traces;
        this.nodes = nodes;
    }

    /**
     * Everything that the query may mean; an empty list if nothing fits.
     *
     * @param after {@code next} of the previous page. Later pages have only the older transactions with this memo
     */
    public SearchInfo search(@Nullable String typed, @Nullable String after) {
        String query = typed == null ? "" : typed.strip();
        if (query.isEmpty()) {
            throw new ProblemException(
                    ExplorerProblem.EMPTY_QUERY,
                    "The query is missing: set ?q= to a height, a hash, an id, an address, a name or a memo.");
        }
        if (query.length() > MAX_QUERY_CHARACTERS) {
            throw new ProblemException(
                    ExplorerProblem.QUERY_TOO_LONG,
                    "A query has at most " + MAX_QUERY_CHARACTERS + " characters, this one has " + query.length()
                            + ".");
        }
        String prefix = chain.cursor().genesis().addressPrefix();
        SearchTerm term = SearchTerm.of(query);
        List<Placed> byMemo = ledger.byMemo(query, AccountReader.place(after), MAX_READ);
        List<Match> exact = after == null ? matches(query, term, prefix, !byMemo.isEmpty()) : new ArrayList<>();
        byMemo.forEach(found -> exact.add(found.match()));
        List<Match> matches = (exact.isEmpty() && after == null ? ledger.byMemoPrefix(query, MAX_READ) : exact.stream())
                .distinct()
                .toList();
        List<Match> shown = matches.stream().limit(MAX_RESULTS).toList();
        // One character may be missing from an address that was meant to be complete.
        boolean mistyped = matches.isEmpty()
                && term.head().startsWith(prefix + "1")
                && term.head().length() >= prefix.length() + ADDRESS_CHARACTERS - 1;
        return new SearchInfo(
                query,
                shown,
                exact.isEmpty() && !matches.isEmpty(),
                matches.size() > MAX_RESULTS,
                ledger.hasUnreadMemos(query, AccountReader.place(after))
                        || (after == null && mayMeanAName(term, exact) && ledger.hasUnreadNames(term)),
                byMemo.stream()
                        .filter(found -> !shown.contains(found.match()))
                        .findFirst()
                        .map(found -> Long.toString(found.place() + 1))
                        .orElse(null),
                mistyped ? addressFault(term, prefix).orElse(null) : null);
    }

    /** Whether the search has found nothing but assets by their names. */
    private static boolean mayMeanAName(SearchTerm term, List<Match> found) {
        return found.stream()
                .allMatch(match -> match.kind().equals("asset")
                        && !match.label().equalsIgnoreCase(term.head())
                        && !term.matches(match.id()));
    }

    /** The transactions among the results that the index or a node still has. */
    public List<TransactionInfo> transactionsIn(SearchInfo found) {
        return found.results().stream()
                .filter(match -> match.kind().equals("transaction"))
                .map(Match::id)
                .distinct()
                .flatMap(id -> chain.findTransaction(TransactionId.fromHex(id)).stream())
                .toList();
    }

    /** All but the indexed memos. */
    private List<Match> matches(String query, SearchTerm term, String prefix, boolean hasMemo) {
        List<Match> matches = new ArrayList<>();
        term.height()
                .flatMap(queries::blockAt)
                .ifPresent(block -> matches.add(block(block.hash().toHex(), block.height())));
        ledger.bySymbol(term, MAX_READ).forEach(matches::add);
        Map<String, String> named = names.now();
        named.keySet().removeIf(Labels::isSignerKey);
        Optional<String> fault = addressFault(term, prefix);
        (fault.isEmpty() ? Stream.of(term.head()) : addresses(term, prefix, named.keySet()))
                .forEach(address -> matches.add(account(address, named.getOrDefault(address, address))));
        if (HEX.matcher(term.head()).matches()) {
            blocks(term).filter(match -> term.matches(match.id())).forEach(matches::add);
            transactions(term).forEach(id -> matches.add(new Match("transaction", id, id, "/tx/" + id)));
            ledger.byId(term, candidates(term)).forEach(matches::add);
            holds.byId(term, candidates(term)).forEach(matches::add);
        }
        labels.find(query).forEach(found -> matches.add(account(found.getValue(), found.getKey())));
        matches.addAll(findNodes(term, knownNodes()));
        new TreeMap<>(named).forEach((address, name) -> {
            if (term.occursIn(name)) {
                matches.add(account(address, name));
            }
        });
        ledger.byName(term).forEach(matches::add);
        // Pending transactions come from a node, for which a found hash or address need not wait.
        if ((matches.isEmpty() && !hasMemo) || (fault.isPresent() && term.head().length() != HASH_DIGITS)) {
            LedgerSearch.byMemo(query, nodes.pendingTransactionsOrEmpty()).forEach(matches::add);
        }
        return matches;
    }

    private static Optional<String> addressFault(SearchTerm term, String prefix) {
        try {
            Address.parse(term.head(), prefix);
            return Optional.empty();
        } catch (InvalidAddressException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private Stream<String> addresses(SearchTerm term, String prefix, Set<String> named) {
        return AddressPrefix.parse(term.head(), prefix).stream().flatMap(range -> {
            List<String> known = Stream.concat(
                            named.stream(),
                            queries.accountsBetween(range.lowest(), range.highest(), candidates(term)).stream()
                                    .map(key -> new Address(prefix, key).toString()))
                    .filter(term::matches)
                    .toList();
            return known.isEmpty() && !term.tail().isEmpty()
                    ? nodes.pendingTransactionsOrEmpty().stream()
                            .map(TransactionInfo::recipient)
                            .filter(term::matches)
                    : known.stream();
        });
    }

    /** Blocks of the best chain, then recent ones of all branches. */
    private Stream<Match> blocks(SearchTerm term) {
        return Stream.concat(
                queries.blocksByPrefix(term.head(), candidates(term)).stream()
                        .map(block -> block(block.hash().toHex(), block.height())),
                tree.snapshot().blocks().stream()
                        .map(block -> block(block.hash().toHex(), block.height())));
    }

    /** Mined transactions, then those that wait, or were replaced or undone. */
    private List<String> transactions(SearchTerm term) {
        List<String> known = Stream.concat(
                        queries.transactionsByPrefix(term.head(), candidates(term)).stream(),
                        traces.observedIds(term.head(), candidates(term)))
                .map(TransactionId::toHex)
                .filter(term::matches)
                .toList();
        boolean onANode = known.isEmpty()
                && term.head().length() == HASH_DIGITS
                && traces.knows(TransactionId.fromHex(term.head()));
        return onANode ? List.of(term.head()) : known;
    }

    private static int candidates(SearchTerm term) {
        return term.tail().isEmpty() ? MAX_READ : MAX_CANDIDATES;
    }

    private Stream<NodeRef> knownNodes() {
        return Stream.concat(
                directory.views().stream()
                        .flatMap(view -> view.report().stream())
                        .map(report -> new NodeRef(
                                report.status().nodeKey(), report.status().name(), false)),
                peers.others().stream().map(OtherNodeInfo::node));
    }

    /** A result cannot mark a name as a claim, so such a node is found only by its key. */
    static List<Match> findNodes(SearchTerm term, Stream<NodeRef> known) {
        SearchTerm keyTerm = term.asNodeKey();
        List<Match> matches = new ArrayList<>();
        known.forEach(node -> {
            String key = node.nodeKey();
            Optional<String> name = Optional.ofNullable(node.name()).filter(_ -> !node.claimed());
            if (name.filter(term::occursIn).isPresent()
                    || (keyTerm.head().length() >= MIN_PREFIX_DIGITS && keyTerm.matches(key))) {
                matches.add(new Match("node", key, name.orElse(key), "/#node-" + key));
            }
        });
        return matches;
    }

    private static Match account(String address, String label) {
        return new Match("account", address, label, "/address/" + address);
    }

    private static Match block(String hash, long height) {
        return new Match("block", hash, "#" + height, "/block/" + hash);
    }
}
