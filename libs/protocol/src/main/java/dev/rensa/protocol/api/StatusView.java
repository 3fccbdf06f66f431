package dev.rensa.protocol.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.protocol.api.member.MembersView.MembershipView;
import dev.rensa.protocol.api.standstill.StandstillView;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The status of a node.
 *
 * @param nodeKey its identity, a public key in hexadecimal
 * @param network name of the network
 * @param networkHash block 0's hash
 * @param networkId its first four bytes, eight hexadecimal digits
 * @param development whether this is the development genesis, whose faucet key is public
 * @param work cumulative work, a decimal number
 * @param lab whether the node has a lab, in which its links can be cut ({@code rensa.lab.enabled})
 * @param ready whether the node is caught up with the best peer it has seen
 * @param clock null only from a node of the first version
 * @param consensus {@code work} (blocks are mined) or {@code quorum} (validators vote); null from a node of the first
 *     version
 * @param finalHeight height of the newest final block; null where blocks are mined, and never final
 * @param role {@code validator} or {@code follower}; null where blocks are mined
 * @param ledger null from a node that knows only rules 1
 * @param standstill why this node of a quorum network gets no final block; null if all is well
 * @param membership whether the members admit this node; null if it has no list of members and nobody refuses it
 * @param stalledTasks background work that has waited for too long; null if there is none
 */
public record StatusView(
        String nodeKey,
        String name,
        String version,
        String network,
        String networkHash,
        String networkId,
        String addressPrefix,
        String coinSymbol,
        boolean development,
        boolean lab,
        long height,
        String tip,
        long tipTimestampMillis,
        String work,
        boolean ready,
        SyncView sync,
        SnapshotView snapshot,
        int peers,
        int mempoolTransactions,
        long mempoolBytes,
        MiningView mining,
        long startedAtMillis,
        long timeMillis,
        @Nullable ClockView clock,
        @Nullable String consensus,
        @Nullable Long finalHeight,
        @Nullable String role,
        @Nullable LedgerView ledger,
        @Nullable StandstillView standstill,
        @Nullable MembershipView membership,
        @Nullable List<StalledTaskView> stalledTasks) {

    /** Consensus by proof of work. */
    public static final String WORK = "work";

    /** Consensus by the votes of validators. */
    public static final String QUORUM = "quorum";

    /**
     * The rules and the time of the ledger.
     *
     * @param rules the version of the tip's rules; assets exist from 2 on
     * @param timeMillis the time that a block would get now. Deadlines and last days refer to it
     * @param neededRules the version that the node must know to follow the network again; absent while it follows
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record LedgerView(
            int rules, long timeMillis, @Nullable Integer neededRules) {}

    /**
     * The progress of synchronisation.
     *
     * @param state {@code synced}, {@code headers} or {@code bodies}
     * @param headerHeight height of the best header known
     * @param targetHeight best height a peer has announced
     * @param transactionsPerSecond of the blocks that joined the chain during the last 20 s
     * @param remainingMillis time until it is caught up, at the speed of the last 20 s; null if unknown
     */
    public record SyncView(
            String state,
            long headerHeight,
            long targetHeight,
            long transactionsPerSecond,
            @Nullable Long remainingMillis) {}

    /**
     * Joining from the accounts at a checkpoint.
     *
     * @param state {@code none}, {@code choosing}, {@code roots}, {@code chunks}, {@code installing} or
     *     {@code returning}
     * @param baseHeight of the block whose accounts are or were imported, below which only headers are known; 0 if
     *     there is none
     * @param chunksDone of {@code chunksTotal}, while accounts are fetched
     */
    public record SnapshotView(String state, long baseHeight, int chunksDone, int chunksTotal) {}

    /**
     * The state of the node's clock.
     *
     * @param state {@code unknown} (no peer has reported its time), {@code agrees}, {@code differs} (it differs from
     *     its peers' clocks, and too few report their time to say which is wrong), {@code ahead} or {@code behind}
     *     (most clocks agree that this one is wrong)
     * @param offsetMillis this clock minus the median of its peers' clocks; null while that is unknown
     * @param peers how many peers were compared
     * @param blockedMillis how long no block can follow, since the newest ones are dated ahead of this clock; normally
     *     0
     * @param problem what is wrong and by how much, as readable text; null if nothing is
     */
    public record ClockView(
            String state,
            @Nullable Long offsetMillis,
            int peers,
            long blockedMillis,
            @Nullable String problem) {}
}
