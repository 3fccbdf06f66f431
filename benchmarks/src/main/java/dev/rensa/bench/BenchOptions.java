package dev.rensa.bench;

import dev.rensa.bench.age.AgeBench;
import dev.rensa.bench.sales.SalesBench;
import dev.rensa.bench.soak.SoakBench;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
 * @param wallets (k) wallets, each with one payment; (l) cards
 * @param payoutLines (n) lines of a payout
 * @param soak (o) duration and traffic
 * @param round (m, q, t) coin transfers of a round; (p) four times the payments of a step
 * @param spacingMillis (q) least time between blocks; empty for the default of a new network
 * @param ages (r) lengths of chains, and rounds
 * @param payments (s) payments in the wallet
 * @param sales (t) customers and durations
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
        SalesBench.Plan sales,
        Duration ceilingTime,
        String markdown) {

    /** The soak takes two hours, and the history and the backup need gigabytes. So they run only when they are named. */
    static final String ALL_PARTS = "abcdefghijklmnpqt";

    /** The name of each part, from a on. A name is never taken for a row of letters. */
    static final List<String> NAMES = List.of(
            "throughput",
            "catch-up",
            "propagation",
            "growth",
            "start",
            "submission",
            "explorer",
            "events",
            "wallet",
            "assets",
            "books",
            "till",
            "operations",
            "payout",
            "soak",
            "disk",
            "finality",
            "history",
            "backup",
            "sales");

    private static final String SEE_HELP = " ./rensa bench --help lists parts and options.";

    /** Each option that takes a value, with its default. */
    static final Map<String, String> USUAL = Map.ofEntries(
            Map.entry("--networks", "3,1,4q"),
            Map.entry("--seconds", "60"),
            Map.entry("--transfers", "1000000"),
            Map.entry("--accounts", "100000"),
            Map.entry("--peers", "3"),
            Map.entry("--nodes", "3,10,50"),
            Map.entry("--store-blocks", "10000,100000,1000000"),
            Map.entry("--store-accounts", "10000,100000,1000000"),
            Map.entry("--holders", "1000000"),
            Map.entry("--wallets", "1000000"),
            Map.entry("--spacing", ""),
            Map.entry("--rate", "50"),
            Map.entry("--round", "20000"),
            Map.entry("--ages", "10000,10000000"),
            Map.entry("--payments", "10000000"),
            Map.entry("--markdown", ""));

    /** Small enough to see in some minutes that everything works. */
    private static final Map<String, String> QUICK = Map.ofEntries(
            Map.entry("--seconds", "10"),
            Map.entry("--transfers", "100000"),
            Map.entry("--accounts", "10000"),
            Map.entry("--round", "2000"),
            Map.entry("--peers", "2"),
            Map.entry("--nodes", "3,10"),
            Map.entry("--store-blocks", "10000"),
            Map.entry("--store-accounts", "10000"),
            Map.entry("--holders", "10000"),
            Map.entry("--wallets", "10000"),
            Map.entry("--payments", "100000"),
            Map.entry("--ages", "10000,30000"));

    /** Parts with their options. */
    static BenchOptions parse(List<String> arguments) {
        boolean quick = arguments.contains("--quick");
        Map<String, String> values = new HashMap<>(quick ? QUICK : Map.of());
        Deque<String> rest = new ArrayDeque<>(arguments);
        Optional<String> parts = Optional.empty();
        boolean otherPrograms = false;
        while (!rest.isEmpty()) {
            String argument = rest.removeFirst();
            if (!argument.startsWith("--")) {
                parts = Optional.of(parts.orElse("") + parts(argument));
            } else if (argument.equals("--peers") && !startsWithNumber(rest)) {
                otherPrograms = true;
            } else if (!argument.equals("--quick")) {
                values.put(argument, takeValue(argument, rest));
            }
        }
        if (otherPrograms && !parts.orElse("f").matches(".*[fq].*")) {
            throw new IllegalArgumentException(
                    "--peers without a number compares with other programs. Add part f or q, or a number for part b.");
        }
        UnaryOperator<String> value = option -> values.getOrDefault(option, USUAL.getOrDefault(option, ""));
        return new BenchOptions(
                parts.orElse(otherPrograms ? "fq" : ALL_PARTS),
                networks("--networks", value.apply("--networks")),
                number("--seconds", value.apply("--seconds")),
                number("--transfers", value.apply("--transfers")),
                number("--accounts", value.apply("--accounts")),
                number("--peers", value.apply("--peers")),
                numbers("--nodes", value.apply("--nodes")),
                quick ? 1 << 18 : 1 << 20,
                numbers("--store-blocks", value.apply("--store-blocks")),
                numbers("--store-accounts", value.apply("--store-accounts")),
                quick ? 10_000 : 400_000,
                quick ? 1_000 : 64_000,
                otherPrograms,
                quick ? 500 : 30_000,
                number("--holders", value.apply("--holders")),
                number("--wallets", value.apply("--wallets")),
                quick ? 500 : 10_000,
                soak(values, quick),
                number("--round", value.apply("--round")),
                optionalNumber("--spacing", value.apply("--spacing")),
                new AgeBench.Plan(numbers("--ages", value.apply("--ages")), quick ? 1 : 3),
                number("--payments", value.apply("--payments")),
                new SalesBench.Plan(
                        quick ? 300 : 2_000, Duration.ofSeconds(number("--seconds", value.apply("--seconds")))),
                Duration.ofMillis(quick ? 300 : 3_000),
                value.apply("--markdown"));
    }

    private static SoakBench.Plan soak(Map<String, String> given, boolean quick) {
        return new SoakBench.Plan(
                Duration.ofSeconds(number("--seconds", given.getOrDefault("--seconds", "7200"))),
                Optional.ofNullable(given.get("--spacing")).map(millis -> number("--spacing", millis)),
                number("--rate", given.getOrDefault("--rate", USUAL.getOrDefault("--rate", ""))),
                quick ? 4_000 : 100_000);
    }

    private static boolean startsWithNumber(Deque<String> arguments) {
        return !arguments.isEmpty() && arguments.getFirst().matches("-?\\d.*");
    }

    private static String takeValue(String option, Deque<String> rest) {
        if (!USUAL.containsKey(option)) {
            throw new IllegalArgumentException("bench has no option '" + option + "'." + SEE_HELP);
        }
        if (rest.isEmpty()) {
            throw new IllegalArgumentException(option + " takes a value." + SEE_HELP);
        }
        return rest.removeFirst();
    }

    private static String parts(String words) {
        return Stream.of(words.split(",", -1)).map(BenchOptions::letters).collect(Collectors.joining());
    }

    private static String letters(String word) {
        if (word.equals("all")) {
            return ALL_PARTS;
        }
        if (NAMES.contains(word)) {
            return Character.toString('a' + NAMES.indexOf(word));
        }
        if (!word.matches("[a-t]+")) {
            throw new IllegalArgumentException("bench has no part '" + word + "'." + SEE_HELP);
        }
        return word;
    }

    private static List<MeasuredNetwork> networks(String option, String value) {
        return Stream.of(value.split(",", -1))
                .map(one -> one.endsWith("q")
                        ? new MeasuredNetwork(number(option, one.substring(0, one.length() - 1)), true)
                        : new MeasuredNetwork(number(option, one), false))
                .toList();
    }

    private static List<Integer> numbers(String option, String value) {
        return Stream.of(value.split(",", -1)).map(one -> number(option, one)).toList();
    }

    private static OptionalInt optionalNumber(String option, String value) {
        return value.isEmpty() ? OptionalInt.empty() : OptionalInt.of(number(option, value));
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
