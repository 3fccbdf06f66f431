package dev.rensa.protocol.api;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An event on a node's event stream. The SSE event's name is {@link #name()}, its data one of these records as JSON,
 * its id {@code epoch-number}: the number rises by one with each event, the epoch changes at each start of the node.
 */
public sealed interface NodeEvent {

    /** Name of the server-sent event. */
    @JsonIgnore
    String name();

    /** When this node saw it, milliseconds since 1970-01-01 UTC. */
    long timeMillis();

    /**
     * A block was connected to the canonical chain and is its tip now.
     *
     * @param receivedFrom node key of the peer that sent it, absent when this node mined it
     * @param certified the block with its certificate in Base64, as a page of {@code /chain/certified}. Only a client with
     *     the header {@code Prefer: blocks=certified} gets it, and only for a small block
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record BlockConnected(
            long timeMillis,
            long height,
            String hash,
            String parent,
            long timestampMillis,
            String work,
            String miner,
            int transactionCount,
            @Nullable String receivedFrom,
            @Nullable String certified)
            implements NodeEvent {
        @Override
        public String name() {
            return "block";
        }
    }

    /**
     * The canonical chain changed to another branch. Sent before the blocks of the new branch.
     *
     * @param forkHeight height of the last common block
     * @param disconnected hashes of the abandoned blocks, from the old tip down
     * @param connected hashes of the new blocks, ascending
     */
    record Reorganisation(
            long timeMillis,
            long forkHeight,
            String forkBlock,
            List<String> disconnected,
            List<String> connected,
            int returnedTransactions)
            implements NodeEvent {
        @Override
        public String name() {
            return "reorganisation";
        }
    }

    /**
     * A transaction changed its state here.
     *
     * @param state {@code pending}, {@code queued}, {@code mined}, {@code returned} (undone because its block was
     *     abandoned; it waits again), {@code replaced}, {@code expired} or {@code evicted}
     * @param code reason code, when it left without being mined
     * @param successor id of the transaction that took its nonce
     * @param block hash of the block that it is mined in
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record TransactionChanged(
            long timeMillis,
            String id,
            String sender,
            String state,
            @Nullable String code,
            @Nullable String successor,
            @Nullable String block)
            implements NodeEvent {
        @Override
        public String name() {
            return "transaction";
        }
    }

    /**
     * A peer connected or disconnected.
     *
     * @param state {@code connected} or {@code disconnected}
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record PeerChanged(
            long timeMillis,
            String nodeKey,
            String address,
            String state,
            @Nullable String code) implements NodeEvent {
        @Override
        public String name() {
            return "peer";
        }
    }

    /**
     * Something happened among the validators of a quorum network.
     *
     * @param state {@code missed} (a quorum skipped the slot of this validator), {@code contradiction} (it signed two
     *     votes that exclude each other), {@code key-used-elsewhere} (another process votes with this node's key, so
     *     this node stops voting) or {@code waiting} (this node lacks votes that it may have cast, and votes from this
     *     slot on)
     */
    record ValidatorChanged(long timeMillis, String nodeKey, long slot, String state) implements NodeEvent {
        @Override
        public String name() {
            return "validator";
        }
    }

    /**
     * Events are missing before this one. A client that derives state from events must reload it.
     *
     * @param reason {@code restarted} (the last event was one of an earlier start), {@code too-old} (it is no longer
     *     buffered), {@code unknown-id}, {@code too-slow} (the stream ends here) or {@code overload} (the node could
     *     not keep up)
     * @param height height of the tip
     * @param tip hash of the tip
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Gap(
            long timeMillis,
            String reason,
            @Nullable Long height,
            @Nullable String tip) implements NodeEvent {
        @Override
        public String name() {
            return "gap";
        }
    }
}
