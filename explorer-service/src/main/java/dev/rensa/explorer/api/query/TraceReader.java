package dev.rensa.explorer.api.query;

import dev.rensa.explorer.api.view.ChainViews;
import dev.rensa.explorer.api.view.PassportInfo;
import dev.rensa.explorer.api.view.TransactionInfo;
import dev.rensa.explorer.api.view.TransactionTrace;
import dev.rensa.explorer.index.ChainQueries;
import dev.rensa.explorer.index.IndexedTransaction;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.http.ProblemException;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds a transaction, or what remains of it after it was undone or dropped. */
@ApplicationScoped
public class TraceReader {

    /** Abandoned blocks that one request fetches from nodes. */
    private static final int MAX_BLOCKS = 2;

    /** Newest transactions of the sender among which the replacement is looked for. */
    private static final int MAX_COMPARED = 1_000;

    /** Replacements that one request follows. Each costs a question to all nodes. */
    private static final int MAX_REPLACEMENTS = 10;

    private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");

    private final ChainReader chain;
    private final ChainQueries queries;
    private final PassportReader passports;
    private final NodeQueries nodes;

    TraceReader(ChainReader chain, ChainQueries queries, PassportReader passports, NodeQueries nodes) {
        this.chain = chain;
        this.queries = queries;
        this.passports = passports;
        this.nodes = nodes;
    }

    /** The trace of a transaction; a problem if nothing is known about it. */
    public TransactionTrace trace(TransactionId id) {
        PassportInfo passport = passports.passport(id);
        try {
            return new TransactionTrace(chain.transaction(id), passport, false, null, null);
        } catch (ProblemException e) {
            if (!isGone(passport)) {
                throw e;
            }
            return remains(new TransactionTrace(null, passport, true, null, null));
        }
    }

    /** Transactions that were seen on a node, and whose ids begin with some hexadecimal digits. */
    Stream<TransactionId> observedIds(String hexPrefix, int limit) {
        return passports.ids(hexPrefix, limit);
    }

    /** Whether the transaction has a trace. */
    boolean knows(TransactionId id) {
        return chain.findTransaction(id).isPresent() || isGone(passports.passport(id));
    }

    /** Only nodes can confirm it: while none answers, the transaction may still be waiting. */
    private static boolean isGone(PassportInfo passport) {
        List<String> states = passport.explanations().stream()
                .map(said -> String.valueOf(said.explanation().state()))
                .toList();
        return !states.isEmpty()
                && Set.of("gone", "refused", "unknown").containsAll(states)
                && (!passport.nodes().isEmpty() || states.contains("gone"));
    }

    private TransactionTrace remains(TransactionTrace history) {
        PassportInfo passport = history.passport();
        TransactionId id = TransactionId.fromHex(passport.id());
        Optional<String> successor = successorIn(passport);
        List<Block> blocks = history.blocks().stream()
                .filter(HASH.asMatchPredicate())
                .limit(MAX_BLOCKS)
                .flatMap(hash -> nodes.block(BlockHash.fromHex(hash)).stream())
                .toList();
        for (Block block : blocks) {
            int position =
                    block.transactions().stream().map(Transaction::id).toList().indexOf(id);
            if (position >= 0) {
                Transaction lost = block.transactions().get(position);
                return replaced(
                        new ChainViews(chain.cursor(), queries).strayTransaction(lost, block, position),
                        passport,
                        minedInsteadOf(lost).or(() -> successor));
            }
        }
        return replaced(null, passport, successor);
    }

    /** A fee can be raised several times, so this follows the replacements to the last one. */
    private TransactionTrace replaced(
            @Nullable TransactionInfo lost, PassportInfo passport, Optional<String> successor) {
        Optional<String> next = successor;
        for (int step = 0; step < MAX_REPLACEMENTS && next.isPresent(); step++) {
            TransactionId id = TransactionId.fromHex(next.get());
            Optional<TransactionInfo> found = chain.findTransaction(id);
            if (found.isPresent()) {
                return new TransactionTrace(lost, passport, true, id.toHex(), found.get());
            }
            next = successorIn(passports.passport(id));
        }
        return new TransactionTrace(lost, passport, true, successor.orElse(null), null);
    }

    private static Optional<String> successorIn(PassportInfo passport) {
        Stream<String> observed = passport.nodes().stream()
                .flatMap(node -> node.stamps().stream())
                .flatMap(stamp -> Stream.ofNullable(stamp.successor()));
        Stream<String> reported = passport.explanations().stream()
                .flatMap(said -> Stream.ofNullable(said.explanation().gone()))
                .flatMap(departure -> Stream.ofNullable(departure.replacedBy()));
        return Stream.concat(observed, reported).filter(HASH.asMatchPredicate()).findFirst();
    }

    private Optional<String> minedInsteadOf(Transaction lost) {
        return queries.transactionsOf(lost.sender(), MAX_COMPARED).stream()
                .map(IndexedTransaction::transaction)
                .filter(mined -> mined.sender().equals(lost.sender()) && mined.nonce() == lost.nonce())
                .map(mined -> mined.id().toHex())
                .findFirst();
    }
}
