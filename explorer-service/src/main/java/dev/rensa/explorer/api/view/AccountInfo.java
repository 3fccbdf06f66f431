package dev.rensa.explorer.api.view;

import java.math.BigInteger;

/** An account at the tip of the index. */
public record AccountInfo(
        String address,
        long balance,
        long nextNonce,
        long transactionCount,
        long sentCount,
        BigInteger sent,
        BigInteger feesPaid,
        long receivedCount,
        BigInteger received,
        long minedBlocks,
        BigInteger mined,
        long allocated,
        long height) {}
