package dev.rensa.explorer.api.view;

import com.fasterxml.jackson.annotation.JsonProperty;

/** A block without its transactions. The fields have the names and meanings of the node's own answer. */
public record BlockInfo(
        long height,
        String hash,
        String parent,
        String transactionsRoot,
        String stateRoot,
        long timestampMillis,
        String targetBits,
        String miner,
        long nonce,
        String work,
        boolean canonical,
        long confirmations,
        long subsidy,
        long fees,
        int size,
        int transactionCount,
        @JsonProperty("final") boolean isFinal,
        int version) {}
