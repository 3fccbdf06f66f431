package dev.rensa.bench;

import dev.rensa.bench.age.AgeBench;
import dev.rensa.bench.sales.SalesPlan;
import dev.rensa.bench.soak.SoakBench;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;

/**
 * What a run measures.
 *
 * @param parts letters of the parts, in order
 * @param networks (a) each network that is measured
 * @param seconds (a) how long transfers are fed; (g, h) how long the explorer is asked and listened to; (l) how long
 *     payments are measured
 * @param transfers (b, g) transfers of the chain
 * @param accounts (b, g) accounts of the chain
 * @param peers (b) most peers to catch up from
 * @param nodes (c) sizes of the networks
 * @param blockBytes (c) bytes of a full block
 * @param storeBlocks (d) lengths of chains
 * @param storeAccounts (d) numbers of accounts
 * @param submissions (f) transfers in each form of a batch
 * @param singleRequests (f) single requests of a round
 * @param otherPrograms (f, q) whether Anvil, bitcoind and CometBFT are measured too
 * @param walletTransfers (i) transfers of one account, a round
 * @param holders (j) accounts with three lots each
 * @param wallets (k) wallets, each with one payment
 * @param payoutLines (n) lines of a payout
 * @param soak (o) duration and traffic
 * @param round (m, q) coin transfers of a round; (p) four times the payments of a step
 * @param spacingMillis (q) least time between blocks; empty for the default of a new network
 * @param ages (r) lengths of chains, and rounds
 * @param payments (s) payments in the wallet
 * @param sales (t) rows, versions and sizes
 * @param ceilingTime how long each measurement of the signature ceiling takes
 * @param markdown file for the table; empty for none
 */
record BenchOptions(
        String parts,
        List<MeasuredNetwork> networks,
        int seconds,
        int transfers,
        int accounts,
        int peers,
        List<Integer> nodes,
        int blockBytes,
        List<Integer> storeBlocks,
        List<Integer> storeAccounts,
        int submissions,
        int singleRequests,
        boolean otherPrograms,
        int walletTransfers,
        int holders,
        int wallets,
        int payoutLines,
        SoakBench.Plan soak,
        int round,
        OptionalInt spacingMillis,
        AgeBench.Plan ages,
        int payments,
        SalesPlan sales,
        Duration ceilingTime,
        String markdown) {}
