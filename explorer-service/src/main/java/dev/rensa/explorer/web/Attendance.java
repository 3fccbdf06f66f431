package dev.rensa.explorer.web;

import dev.rensa.explorer.api.view.NodeInfo;
import dev.rensa.explorer.api.view.NodeRef;
import dev.rensa.explorer.api.view.ValidatorsInfo;
import dev.rensa.explorer.api.view.ValidatorsInfo.ValidatorInfo;
import dev.rensa.protocol.api.ValidatorsView.ValidatorView;
import java.util.List;

/**
 * Which validators are missing now. The nodes report a standstill only after it has lasted a while, so the pages tell
 * from this whether payments go on.
 *
 * @param quorum how many must agree
 * @param doubtful how many others do not answer the explorer, although nodes still reported a link to them
 */
public record Attendance(int total, int quorum, List<NodeRef> missing, int doubtful) {

    /** @param silent the nodes that do not answer the explorer */
    static Attendance of(ValidatorsInfo validators, List<NodeInfo> silent) {
        return new Attendance(
                validators.validators().size(),
                validators.quorum(),
                validators.validators().stream()
                        .filter(validator -> isMissing(validator, silent))
                        .map(ValidatorInfo::node)
                        .toList(),
                (int) validators.validators().stream()
                        .filter(validator -> isSilent(validator, silent) && !isMissing(validator, silent))
                        .count());
    }

    /** A stopped validator's last votes still count as a sign of life, so its own silence weighs more. */
    private static boolean isMissing(ValidatorInfo validator, List<NodeInfo> silent) {
        return validator.presence().equals(ValidatorView.ABSENT)
                || (validator.connectedNodes() == 0 && isSilent(validator, silent));
    }

    private static boolean isSilent(ValidatorInfo validator, List<NodeInfo> silent) {
        return silent.stream().anyMatch(node -> validator.node().nodeKey().equals(node.nodeKey()));
    }

    public int present() {
        return total - missing.size();
    }

    /** How many more may go offline while blocks still become final. */
    public int spare() {
        return Math.max(0, present() - doubtful - quorum);
    }

    /** Whether payments go on only if a doubtful validator still works. */
    public boolean inDoubt() {
        return !lacksQuorum() && present() - doubtful < quorum;
    }

    public boolean lacksQuorum() {
        return present() < quorum;
    }
}
