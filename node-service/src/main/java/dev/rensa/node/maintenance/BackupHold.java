package dev.rensa.node.maintenance;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Tells nodes to delete no block that a backup lacks. A node that is down does not fail the run, because the next run
 * gets its blocks from the nodes that hold them.
 */
public final class BackupHold {
    private final List<HttpBackupSource> nodes;
    private final Optional<String> adminKey;
    private final List<String> absences = new ArrayList<>();
    private final List<String> refusals = new ArrayList<>();

    public BackupHold(List<HttpBackupSource> nodes, Optional<String> adminKey) {
        this.nodes = nodes;
        this.adminKey = adminKey;
    }

    /** Tells all nodes where the backup ends, and forgets their earlier answers. */
    public void above(long height) {
        absences.clear();
        refusals.clear();
        for (HttpBackupSource node : nodes) {
            boolean isUp = false;
            try {
                // A proxy may answer in place of a node that is down, and must not get the key then.
                node.position();
                isUp = true;
                node.holdAbove(height, adminKey);
            } catch (MaintenanceException e) {
                (isUp ? refusals : absences).add("A node was not told where the backup ends. " + e.getMessage());
            }
        }
    }

    /** Fails the result if a node has refused, or if all were down. Returns the remaining warnings. */
    public List<String> report(MaintenanceResult result) {
        boolean allDown = absences.size() == nodes.size();
        (allDown ? absences : refusals).forEach(sentence -> result.fail(ResultCode.NOT_HELD, sentence));
        return allDown ? List.of() : List.copyOf(absences);
    }
}
