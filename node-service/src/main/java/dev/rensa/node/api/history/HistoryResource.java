package dev.rensa.node.api.history;

import dev.rensa.node.chain.ChainView;
import dev.rensa.protocol.api.HistoryView;
import dev.rensa.protocol.api.route.HistoryApi;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The window of history, and the states that a backup saves. */
public class HistoryResource implements HistoryApi {

    private final ChainView chain;
    private final HistoryControl control;

    HistoryResource(ChainView chain, HistoryControl control) {
        this.chain = chain;
        this.control = control;
    }

    @Override
    public HistoryView history() {
        OptionalLong backup = control.backupHeight();
        return new HistoryView(
                MissingBlocks.oldest(chain),
                control.window().map(Duration::toMillis).orElse(null),
                backup.isPresent() ? backup.getAsLong() : null);
    }

    @Override
    public CompletionStage<HistoryView> waitForBackup(long height) {
        return control.waitForBackup(OptionalLong.of(height)).thenApply(_ -> history());
    }

    @Override
    public CompletionStage<HistoryView> forgetBackup() {
        return control.waitForBackup(OptionalLong.empty()).thenApply(_ -> history());
    }

    @Override
    public byte[] baseProof(long height) {
        return chain.proveState(height)
                .orElseThrow(() -> MissingBlocks.notFound(
                        chain, "this node has no checkpoint of rules 3 whose state block " + height + " commits to"));
    }

    @Override
    public byte[] statePage(long height, @Nullable String after) {
        byte[] key = after == null ? new byte[0] : HexFormat.of().parseHex(after);
        return control.stateForBackup(height)
                .flatMap(state -> state.page(key, ChainView.STATE_PAGE_BYTES))
                .orElseThrow(() -> new ProblemException(
                        RejectionReason.NOT_FOUND, "this node does not keep the state after block " + height));
    }
}
