package dev.rensa.bench;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a run measures.
 *
 * @param parts letters of the parts, in order
 * @param networks (a) each network that is measured
 * @param seconds (a) how long transfers are fed; (g, h) how long the explorer is asked and listened to
 * @param transfers (b, g) transfers of the chain
 * @param accounts (b, g) accounts of the chain
 * @param peers (b) most peers to catch up from
 * @param nodes (c) sizes of the networks
 * @param blockBytes (c) bytes of a full block
 * @param storeBlocks (d) lengths of chains
 * @param storeAccounts (d) numbers of accounts
 * @param submissions (f) transfers in each form of a batch
 * @param singleRequests (f) single requests of a round
 * @param otherPrograms (f) whether Anvil and bitcoind are measured too
 * @param walletTransfers (i) transfers of one account, a round
 * @param markdown file for the table; empty for none
 */
record Options(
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
        String markdown) {

    static final String ALL_PARTS = "abcdefghi";

    private static final List<MeasuredNetwork> NETWORKS =
            List.of(MeasuredNetwork.miners(3), MeasuredNetwork.miners(1), MeasuredNetwork.validators(4));

    private static final Options USUAL = new Options(
            ALL_PARTS,
            NETWORKS,
            60,
            1_000_000,
            100_000,
            3,
            List.of(3, 10, 50),
            1 << 20,
            List.of(10_000, 100_000, 1_000_000),
            List.of(10_000, 100_000, 1_000_000),
            400_000,
            64_000,
            false,
            30_000,
            "");

    /** Small enough to see in some minutes that everything works. */
    private static final Options QUICK = new Options(
            ALL_PARTS,
            NETWORKS,
            10,
            100_000,
            10_000,
            2,
            List.of(3, 10),
            1 << 18,
            List.of(10_000),
            List.of(10_000),
            10_000,
            1_000,
            false,
            500,
            "");

    /** Parts with their options. */
    static Options parse(List<String> arguments) {
        Options options = arguments.contains("--quick") ? QUICK : USUAL;
        Deque<String> rest = new ArrayDeque<>(arguments);
        boolean partsNamed = false;
        while (!rest.isEmpty()) {
            String argument = rest.removeFirst();
            if (!argument.startsWith("--")) {
                options = options.withParts(argument);
                partsNamed = true;
            } else if (argument.equals("--peers") && !startsWithNumber(rest)) {
                options = options.withOtherPrograms();
            } else if (!argument.equals("--quick")) {
                if (rest.isEmpty()) {
                    throw new IllegalArgumentException(
                            argument + " takes a value. ./rensa help lists the options of bench.");
                }
                options = options.with(argument, rest.removeFirst());
            }
        }
        if (options.otherPrograms && !options.parts.contains("f")) {
            throw new IllegalArgumentException(
                    "--peers without a number compares part f with other programs. Add part f, or a number for part b.");
        }
        return options.otherPrograms && !partsNamed ? options.withParts("f") : options;
    }

    private static boolean startsWithNumber(Deque<String> arguments) {
        return !arguments.isEmpty() && arguments.getFirst().matches("-?\\d.*");
    }

    private Options withOtherPrograms() {
        return new Options(
                parts,
                networks,
                seconds,
                transfers,
                accounts,
                peers,
                nodes,
                blockBytes,
                storeBlocks,
                storeAccounts,
                submissions,
                singleRequests,
                true,
                walletTransfers,
                markdown);
    }

    private Options withParts(String letters) {
        if (letters.equals("all")) {
            return with(ALL_PARTS, networks, seconds, transfers, accounts, peers, nodes, markdown);
        }
        if (letters.isEmpty() || !letters.chars().allMatch(letter -> ALL_PARTS.indexOf(letter) >= 0)) {
            throw new IllegalArgumentException(
                    "bench has no part '" + letters + "'. There are a to i, all and jmh; ./rensa help explains them.");
        }
        return with(letters, networks, seconds, transfers, accounts, peers, nodes, markdown);
    }

    private Options with(String option, String value) {
        return switch (option) {
            case "--networks" ->
                with(parts, networks(option, value), seconds, transfers, accounts, peers, nodes, markdown);
            case "--seconds" ->
                with(parts, networks, number(option, value), transfers, accounts, peers, nodes, markdown);
            case "--transfers" ->
                with(parts, networks, seconds, number(option, value), accounts, peers, nodes, markdown);
            case "--accounts" ->
                with(parts, networks, seconds, transfers, number(option, value), peers, nodes, markdown);
            case "--peers" ->
                with(parts, networks, seconds, transfers, accounts, number(option, value), nodes, markdown);
            case "--nodes" ->
                with(parts, networks, seconds, transfers, accounts, peers, numbers(option, value), markdown);
            case "--markdown" -> with(parts, networks, seconds, transfers, accounts, peers, nodes, value);
            case "--store-blocks" -> withStores(numbers(option, value), storeAccounts);
            case "--store-accounts" -> withStores(storeBlocks, numbers(option, value));
            default ->
                throw new IllegalArgumentException(
                        "bench has no option '" + option + "'. ./rensa help lists its options.");
        };
    }

    private Options with(
            String newParts,
            List<MeasuredNetwork> newNetworks,
            int newSeconds,
            int newTransfers,
            int newAccounts,
            int newPeers,
            List<Integer> newNodes,
            String newMarkdown) {
        return new Options(
                newParts,
                newNetworks,
                newSeconds,
                newTransfers,
                newAccounts,
                newPeers,
                newNodes,
                blockBytes,
                storeBlocks,
                storeAccounts,
                submissions,
                singleRequests,
                otherPrograms,
                walletTransfers,
                newMarkdown);
    }

    private Options withStores(List<Integer> blocks, List<Integer> accountNumbers) {
        return new Options(
                parts,
                networks,
                seconds,
                transfers,
                accounts,
                peers,
                nodes,
                blockBytes,
                blocks,
                accountNumbers,
                submissions,
                singleRequests,
                otherPrograms,
                walletTransfers,
                markdown);
    }

    private static List<MeasuredNetwork> networks(String option, String value) {
        return Stream.of(value.split(",", -1))
                .map(one -> one.endsWith("q")
                        ? MeasuredNetwork.validators(number(option, one.substring(0, one.length() - 1)))
                        : MeasuredNetwork.miners(number(option, one)))
                .toList();
    }

    private static List<Integer> numbers(String option, String value) {
        return Stream.of(value.split(",", -1)).map(one -> number(option, one)).toList();
    }

    private static int number(String option, String value) {
        try {
            int number = Integer.parseInt(value);
            if (number > 0) {
                return number;
            }
        } catch (NumberFormatException e) {
            // Answered below, like zero.
        }
        throw new IllegalArgumentException(option + " takes numbers above 0, not '" + value + "'.");
    }
}
