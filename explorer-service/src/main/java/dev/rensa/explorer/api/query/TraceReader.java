package dev.rensa.explorer.api.query;

import dev.rensa.explorer.api.view.ChainViews;
import dev.rensa.explorer.api.view.PassportInfo;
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

/** Finds a transaction, or what remains of it after it was undone or dropped. */
@ApplicationScoped
public class TraceReader {

    /** Abandoned blocks that one request fetches from nodes. */
    private static final int MAX_BLOCKS = 2;

    /** Newest transactions of the sender among which the replacement is looked for. */
    private static final int MAX_COMPARED = 1_000;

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
            return new TransactionTrace(chain.transaction(id), passport, false, null);
        } catch (ProblemException e) {
            if (!isGone(passport)) {
                throw e;
            }
            return remains(new TransactionTrace(null, passport, true, null));
        }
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
        Optional<String> successor = Stream.concat(
                        history.stamps().flatMap(stamp -> Stream.ofNullable(stamp.successor())),
                        passport.explanations().stream()
                                .flatMap(said ->
                                        Stream.ofNullable(said.explanation().gone()))
                                .flatMap(departure -> Stream.ofNullable(departure.replacedBy())))
                .findFirst();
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
                return new TransactionTrace(
                        new ChainViews(chain.cursor(), queries).strayTransaction(lost, block, position),
                        passport,
                        true,
                        minedInsteadOf(lost).or(() -> successor).orElse(null));
            }
        }
        return new TransactionTrace(null, passport, true, successor.orElse(null));
    }

    private Optional<String> minedInsteadOf(Transaction lost) {
        return queries.transactionsOf(lost.sender(), null, MAX_COMPARED).stream()
                .map(IndexedTransaction::transaction)
                .filter(mined -> mined.sender().equals(lost.sender()) && mined.nonce() == lost.nonce())
                .map(mined -> mined.id().toHex())
                .findFirst();
    }
}
