package dev.rensa.explorer.api.query;

import dev.rensa.explorer.api.problem.ExplorerProblem;
import dev.rensa.explorer.api.view.ReorganisationInfo;
import dev.rensa.explorer.tree.Reorganisation;
import dev.rensa.explorer.tree.ReorganisationStore;
import dev.rensa.service.http.ProblemException;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The recorded reorganisations of all nodes. */
@ApplicationScoped
public class ReorganisationReader {

    public static final String CURSOR = "^[0-9]{1,18}-[0-9a-f]{64}$";

    private final ReorganisationStore store;
    private final ChainReader chain;

    ReorganisationReader(ReorganisationStore store, ChainReader chain) {
        this.store = store;
        this.chain = chain;
    }

    /**
     * A page, newest first.
     *
     * @param after {@code next} of the previous page
     * @param limit 1 to 100
     */
    public ReorganisationInfo.ReorganisationPage page(@Nullable String after, int limit) {
        long time = Long.MAX_VALUE;
        String node = "";
        if (after != null) {
            if (!after.matches(CURSOR)) {
                throw new ProblemException(
                        ExplorerProblem.INVALID_CURSOR, "after must be the `next` value of the previous page.");
            }
            String[] cursor = after.split("-", 2);
            time = Long.parseLong(cursor[0]);
            node = cursor[1];
        }
        List<Reorganisation> found = store.before(chain.cursor().network(), time, node, limit);
        String next = found.size() < limit
                ? null
                : found.getLast().timeMillis() + "-" + found.getLast().nodeKey();
        return new ReorganisationInfo.ReorganisationPage(
                found.stream().map(ReorganisationInfo::of).toList(), next);
    }
}
