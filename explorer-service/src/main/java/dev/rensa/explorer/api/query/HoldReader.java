package dev.rensa.explorer.api.query;

import dev.rensa.explorer.api.problem.ExplorerProblem;
import dev.rensa.explorer.api.view.HoldInfo;
import dev.rensa.explorer.api.view.HoldInfo.AccountHoldsInfo;
import dev.rensa.explorer.api.view.HoldInfo.HoldStepInfo;
import dev.rensa.explorer.api.view.HoldInfo.HoldTermsInfo;
import dev.rensa.explorer.api.view.HoldInfo.OpenHoldInfo;
import dev.rensa.explorer.api.view.HoldViews;
import dev.rensa.explorer.api.view.SearchInfo.Match;
import dev.rensa.explorer.index.ChainQueries;
import dev.rensa.explorer.index.HoldLookups;
import dev.rensa.explorer.index.HoldSide;
import dev.rensa.explorer.index.IndexedTransaction;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.hold.HoldView;
import dev.rensa.protocol.api.hold.LegView;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.http.ProblemException;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Holds, for the API and the pages. They come from the index; only the ledger's time makes one late. */
@ApplicationScoped
public class HoldReader {

    public static final String CURSOR = "^[0-9a-f]{144}$";

    /** A payer can place the same terms again and again, so one response shows only the newest transactions. */
    private static final int MAX_TRANSACTIONS = 50;

    private final HoldLookups index;
    private final ChainQueries queries;
    private final ChainReader chain;
    private final LedgerTime clock;

    private record Step(IndexedTransaction mined, HoldOperation operation) {}

    HoldReader(HoldLookups index, ChainQueries queries, ChainReader chain, LedgerTime clock) {
        this.index = index;
        this.queries = queries;
        this.chain = chain;
        this.clock = clock;
    }

    public HoldInfo hold(String name) {
        Hash id = Inputs.holdId(name);
        chain.requirePresent();
        String prefix = chain.cursor().genesis().addressPrefix();
        HoldLookups.Trail trail = index.trail(id, MAX_TRANSACTIONS + 1);
        List<IndexedTransaction> found = trail.transactions();
        List<Step> steps = found.stream()
                .skip(Math.max(0, found.size() - MAX_TRANSACTIONS))
                .flatMap(mined -> stepsIn(mined, id))
                .toList();
        HoldOperation last = steps.isEmpty()
                ? new HoldOperation.Place(trail.open().orElseThrow(() -> unknown(id)))
                : steps.getLast().operation();
        HoldTermsInfo terms = new HoldViews(queries).terms(HoldView.of(last.terms(), prefix));
        long taken = last instanceof HoldOperation.Take take ? take.amount() : 0;
        long returned = last instanceof HoldOperation.Place ? 0 : terms.held().amount() - taken;
        return new HoldInfo(
                terms,
                switch (last) {
                    case HoldOperation.Place _ -> openState(last.terms(), clock.nowMillis());
                    case HoldOperation.Take _ -> last.terms().hasPrice() ? "exchanged" : "taken";
                    case HoldOperation.Release _ -> "released";
                },
                taken == 0 ? null : terms.held().withAmount(taken),
                returned == 0 ? null : terms.held().withAmount(returned),
                steps.stream().map(step -> info(step, prefix)).toList(),
                found.size() <= MAX_TRANSACTIONS
                        && !steps.isEmpty()
                        && steps.getFirst().operation() instanceof HoldOperation.Place);
    }

    /** The state of {@link #hold}; empty while the index lacks the hold, or is not at the present. */
    public Optional<String> state(String id) {
        try {
            return Optional.of(hold(id).state());
        } catch (ProblemException e) {
            return Optional.empty();
        }
    }

    /**
     * A page of an account's open holds.
     *
     * @param direction {@code incoming} for those that are placed for it; by default those that it has placed
     * @param after {@code next} of the previous page
     */
    public AccountHoldsInfo of(String address, @Nullable String direction, @Nullable String after, int limit) {
        if (direction != null && !direction.equals("outgoing") && !direction.equals("incoming")) {
            throw ProblemException.malformed("`direction` must be outgoing or incoming");
        }
        if (after != null && !after.matches(CURSOR)) {
            throw new ProblemException(
                    ExplorerProblem.INVALID_CURSOR, "after must be the `next` value of the previous page.");
        }
        chain.requirePresent();
        String prefix = chain.cursor().genesis().addressPrefix();
        PublicKey key = Inputs.account(address, prefix);
        HoldSide side = "incoming".equals(direction) ? HoldSide.PAYEE : HoldSide.PAYER;
        List<HoldTerms> found = index.open(side, key, HexFormat.of().parseHex(after == null ? "" : after), limit + 1);
        HoldViews views = new HoldViews(queries);
        long nowMillis = clock.nowMillis();
        return new AccountHoldsInfo(
                side == HoldSide.PAYEE
                        ? List.of()
                        : index.reservedBy(key).stream()
                                .map(sum -> views.leg(LegView.of(sum)))
                                .toList(),
                found.stream()
                        .limit(limit)
                        .map(terms ->
                                new OpenHoldInfo(views.terms(HoldView.of(terms, prefix)), openState(terms, nowMillis)))
                        .toList(),
                found.size() > limit ? HexFormat.of().formatHex(side.position(found.get(limit - 1))) : null);
    }

    /** The term must begin with hexadecimal digits. */
    Stream<Match> byId(SearchTerm term, int limit) {
        return index.byIdPrefix(term.head(), limit).stream()
                .map(Hash::toHex)
                .filter(term::matches)
                .map(id -> new Match("hold", id, id, "/hold/" + id));
    }

    private static String openState(HoldTerms terms, long nowMillis) {
        return terms.isLateAt(nowMillis) ? "late" : "open";
    }

    private static Stream<Step> stepsIn(IndexedTransaction mined, Hash id) {
        List<AssetOperation> operations =
                mined.transaction() instanceof AssetTransaction it ? it.operations() : List.of();
        return operations.stream()
                .filter(HoldOperation.class::isInstance)
                .map(HoldOperation.class::cast)
                .filter(it -> it.terms().id().equals(id))
                .map(it -> new Step(mined, it));
    }

    private static HoldStepInfo info(Step step, String prefix) {
        Transaction transaction = step.mined().transaction();
        return new HoldStepInfo(
                step.operation().kind().code(),
                transaction.id().toHex(),
                new Address(prefix, transaction.sender()).toString(),
                step.mined().height(),
                step.mined().timestampMillis(),
                step.operation() instanceof HoldOperation.Take take ? take.amount() : null);
    }

    private ProblemException unknown(Hash id) {
        return new ProblemException(
                ExplorerProblem.UNKNOWN_HOLD,
                "No hold " + id + " is in the indexed blocks. Its transaction may still be pending."
                        + chain.windowStart()
                                .map(it -> " A hold that ended before block " + it.height() + " is deleted here.")
                                .orElse(""));
    }
}
