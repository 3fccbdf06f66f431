package dev.rensa.cli.status;

import dev.rensa.cli.rest.NodeClient;
import dev.rensa.cli.rest.RefusedException;
import dev.rensa.cli.rest.UnansweredException;
import dev.rensa.protocol.api.StatusView;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;

/** Says whether the nodes agree. They are asked one after another, so blocks may arrive between their answers. */
final class TipVerdict {

    private static final int FEW_BLOCKS = 5;

    /** A busy quorum network makes dozens of blocks in this time. */
    private static final long MOMENT_MILLIS = 500;

    private TipVerdict() {}

    static String of(Map<NodeClient, StatusView> answers) {
        long tips = answers.values().stream().map(StatusView::tip).distinct().count();
        if (tips == 0) {
            return "No node answers.";
        }
        if (tips == 1) {
            return "All nodes that answer agree on the same tip.";
        }
        var highest = Collections.max(
                answers.entrySet(),
                Comparator.comparingLong(answer -> answer.getValue().height()));
        return answers.entrySet().stream().allMatch(answer -> follows(answer, highest))
                ? "All nodes that answer are on the same chain, at most a few blocks apart."
                : "The nodes that answer have %d different tips. If this lasts, check their peers.".formatted(tips);
    }

    /** The node is asked again, because a busy network makes many blocks during one round of questions. */
    private static boolean follows(Map.Entry<NodeClient, StatusView> node, Map.Entry<NodeClient, StatusView> highest) {
        StatusView seen = node.getValue();
        try {
            boolean isOnChain = highest.getKey()
                    .block(Long.toString(seen.height()))
                    .filter(block -> block.hash().equals(seen.tip()))
                    .isPresent();
            return isOnChain && isClose(node.getKey().status(), highest.getValue());
        } catch (UnansweredException | RefusedException _) {
            return false;
        }
    }

    private static boolean isClose(StatusView node, StatusView highest) {
        return highest.height() - node.height() <= FEW_BLOCKS
                || highest.tipTimestampMillis() - node.tipTimestampMillis() <= MOMENT_MILLIS;
    }
}
