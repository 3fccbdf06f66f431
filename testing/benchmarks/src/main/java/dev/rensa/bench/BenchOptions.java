package dev.rensa.bench;

import dev.rensa.bench.age.AgeBench;
import dev.rensa.bench.finality.FinalChain;
import dev.rensa.bench.finality.FinalityBench;
import dev.rensa.bench.sales.SalesPlan;
import dev.rensa.bench.soak.SoakBench;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a run measures.
 *
 * @param parts letters of the named parts, in order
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
 * @param otherPrograms (f, q, v) whether Anvil, bitcoind and CometBFT are measured too
 * @param walletTransfers (i) transfers of one account, a round
 * @param holders (j) accounts with three lots each
 * @param wallets (k) wallets, each with one payment
 * @param payoutLines (n) lines of a payout
 * @param soak (o) duration and traffic
 * @param finality (q) sizes and spacing; a step of part p has a quarter of its round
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
        FinalityBench.Plan finality,
        AgeBench.Plan ages,
        int payments,
        SalesPlan sales,
        Duration ceilingTime,
        String markdown) {

    /** The parts that run. Part q runs at most once, and also does the work of part m and of part a's validators. */
    String steps() {
        boolean hasValidators = networks.stream().anyMatch(MeasuredNetwork::isQuorum);
        String steps = parts.replace('m', 'q').replace("a", hasValidators ? "aq" : "a");
        int afterFirst = steps.indexOf('q') + 1;
        return steps.substring(0, afterFirst) + steps.substring(afterFirst).replace("q", "");
    }

    /** The sizes of the networks of part a. */
    List<Integer> miners() {
        return sizes(false).toList();
    }

    /** The sizes of the networks of part q. */
    List<Integer> validators() {
        Stream<Integer> usual = parts.matches(".*[mq].*") ? Stream.of(FinalChain.VALIDATORS) : Stream.empty();
        return Stream.concat(usual, parts.contains("a") ? sizes(true) : Stream.empty())
                .distinct()
                .toList();
    }

    private Stream<Integer> sizes(boolean isQuorum) {
        return networks.stream().filter(it -> it.isQuorum() == isQuorum).map(MeasuredNetwork::nodes);
    }
}
