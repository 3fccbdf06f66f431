package dev.rensa.wallet.transfer.tracking;

import java.util.Locale;

/** Why the wallet waits for its operator. */
public enum TrackingProblem {
    OTHER_LEDGER(
            "No node that answers has the ledger with this wallet's final payments, so the wallet does not pay.",
            "Start the nodes that have that ledger, or restore it from its backup: ./rensa restore FOLDER, or as in"
                    + " docs/backup.md. The wallet then goes on by itself. If it refuses the right ledger, call its"
                    + " POST /ledger/adopt with {\"payAgain\":true}. To give up these payments instead, call it with"
                    + " {\"payAgain\":false}."),
    OTHER_NETWORK(
            "The nodes that answer have another genesis than this wallet's payments, so the wallet does not pay.",
            "Start or restore the nodes of the wallet's network. To move to the new network instead, set"
                    + " rensa.wallet.network-hash to its hash, and restart the wallet."),
    HISTORY_MISSING(
            "The wallet cannot tell whether some transfers were paid, because it cannot get the blocks that it missed.",
            "Start the first node of rensa.wallet.nodes if it is down, or list another own node first. If that node"
                    + " lacks the blocks, add a node with all blocks. The node's command `import FOLDER` makes one from"
                    + " the ledger's backup. Do not pay these transfers again.");

    private final String detail;
    private final String step;

    TrackingProblem(String detail, String step) {
        this.detail = detail;
        this.step = step;
    }

    /** The name in API and metrics. */
    public String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public String detail() {
        return detail;
    }

    /** What ends it. */
    public String step() {
        return step;
    }
}
