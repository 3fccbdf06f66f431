package dev.rensa.bench;

import static java.util.Objects.requireNonNullElse;

import dev.rensa.bench.age.AgeBench;
import dev.rensa.bench.finality.FinalityBench;
import dev.rensa.bench.sales.SalesPlan;
import dev.rensa.bench.soak.SoakBench;
import dev.rensa.bench.start.UpBench;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Stack;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** The arguments of {@code ./rensa bench}. Their help is in {@code scripts/bench.sh}, so that it needs no build. */
@Command(name = "bench")
final class BenchArguments {

    @Parameters(split = ",")
    private List<String> parts = new ArrayList<>();

    @Option(names = "--quick")
    private boolean quick;

    @Option(names = "--networks", split = ",", defaultValue = "3,1,4q")
    private List<MeasuredNetwork> networks = new ArrayList<>();

    @Option(names = "--seconds")
    private @Nullable Integer seconds;

    @Option(names = "--transfers")
    private @Nullable Integer transfers;

    @Option(names = "--accounts")
    private @Nullable Integer accounts;

    @Option(names = "--holders")
    private @Nullable Integer holders;

    @Option(names = "--wallets")
    private @Nullable Integer wallets;

    @Option(names = "--round")
    private @Nullable Integer round;

    @Option(names = "--spacing")
    private @Nullable Integer spacing;

    @Option(names = "--payments")
    private @Nullable Integer payments;

    @Option(names = "--nodes", split = ",")
    private @Nullable List<Integer> nodes;

    @Option(names = "--store-blocks", split = ",")
    private @Nullable List<Integer> storeBlocks;

    @Option(names = "--store-accounts", split = ",")
    private @Nullable List<Integer> storeAccounts;

    @Option(names = "--ages", split = ",")
    private @Nullable List<Integer> ages;

    @Option(names = "--rate", defaultValue = "50")
    private int rate;

    @Option(names = "--databases", split = ",", defaultValue = "sqlite,postgresql")
    private List<SalesPlan.Store> databases = new ArrayList<>();

    @Option(names = "--rows", split = ",", defaultValue = "main,spend,latency,blocks")
    private List<SalesPlan.Row> rows = new ArrayList<>();

    @Option(names = "--sales")
    private @Nullable Integer sales;

    @Option(names = "--warm-ups")
    private @Nullable Integer warmUps;

    @Option(names = "--checkout")
    private @Nullable Path checkout;

    @Option(names = "--against")
    private @Nullable String against;

    @Option(names = "--against-spacing")
    private @Nullable Integer againstSpacing;

    @Option(names = "--jfr")
    private @Nullable Path recordings;

    @Option(names = "--markdown")
    private String markdown = "";

    @Option(names = "--peers", arity = "0..1", preprocessor = PeersWithoutNumber.class)
    private @Nullable Integer peers;

    private boolean otherPrograms;

    /** Without a number {@code --peers} asks for other programs, and a part may follow it. */
    static final class PeersWithoutNumber implements IParameterPreprocessor {
        @Override
        public boolean preprocess(Stack<String> rest, CommandSpec command, ArgSpec option, Map<String, Object> info) {
            if (!rest.isEmpty() && rest.peek().matches("-?\\d.*")) {
                return false;
            }
            ((BenchArguments) command.userObject()).otherPrograms = true;
            return true;
        }
    }

    /**
     * Reads parts and options.
     *
     * @throws IllegalArgumentException with a sentence about the wrong argument
     */
    static BenchOptions parse(List<String> arguments) {
        BenchArguments given = new BenchArguments();
        try {
            new CommandLine(given)
                    .setOverwrittenOptionsAllowed(true)
                    .setCaseInsensitiveEnumValuesAllowed(true)
                    .setExpandAtFiles(false)
                    .registerConverter(int.class, BenchArguments::number)
                    .registerConverter(Integer.class, BenchArguments::number)
                    .registerConverter(MeasuredNetwork.class, BenchArguments::network)
                    .parseArgs(arguments.toArray(String[]::new));
        } catch (ParameterException e) {
            throw new IllegalArgumentException(e.getMessage() + ".", e);
        }
        return given.options();
    }

    private BenchOptions options() {
        int measuredSeconds = requireNonNullElse(seconds, quick ? 10 : 60);
        List<Integer> storeSizes = quick ? List.of(10_000) : List.of(10_000, 100_000, 1_000_000);
        return new BenchOptions(
                letters(),
                networks,
                measuredSeconds,
                requireNonNullElse(transfers, quick ? 100_000 : 1_000_000),
                requireNonNullElse(accounts, quick ? 10_000 : 100_000),
                requireNonNullElse(peers, quick ? 2 : 3),
                requireNonNullElse(nodes, quick ? List.of(3, 10) : List.of(3, 10, 50)),
                quick ? 1 << 18 : 1 << 20,
                requireNonNullElse(storeBlocks, storeSizes),
                requireNonNullElse(storeAccounts, storeSizes),
                quick ? 10_000 : 400_000,
                quick ? 1_000 : 64_000,
                otherPrograms,
                quick ? 500 : 30_000,
                requireNonNullElse(holders, quick ? 10_000 : 1_000_000),
                requireNonNullElse(wallets, quick ? 10_000 : 1_000_000),
                quick ? 500 : 10_000,
                new SoakBench.Plan(
                        Duration.ofSeconds(requireNonNullElse(seconds, quick ? 10 : 7_200)),
                        Optional.ofNullable(spacing),
                        rate,
                        quick ? 4_000 : 100_000),
                new FinalityBench.Plan(
                        requireNonNullElse(round, quick ? 2_000 : 20_000),
                        Optional.ofNullable(seconds),
                        Optional.ofNullable(spacing)),
                new AgeBench.Plan(
                        requireNonNullElse(ages, List.of(10_000, quick ? 30_000 : 10_000_000)), quick ? 1 : 3),
                requireNonNullElse(payments, quick ? 100_000 : 10_000_000),
                salesPlan(Duration.ofSeconds(measuredSeconds)),
                Duration.ofMillis(quick ? 300 : 3_000),
                markdown);
    }

    private SalesPlan salesPlan(Duration warmUp) {
        if (recordings != null && !Files.isDirectory(recordings)) {
            throw new IllegalArgumentException("--jfr needs a folder that exists, not " + recordings + ".");
        }
        return new SalesPlan(
                databases.stream().distinct().toList(),
                rows,
                quick ? 300 : 2_000,
                warmUp,
                requireNonNullElse(warmUps, quick ? 1 : 60),
                requireNonNullElse(sales, quick ? 5_000 : 200_000),
                Optional.ofNullable(checkout).map(BenchArguments::packaged),
                release(),
                Optional.ofNullable(againstSpacing),
                Optional.ofNullable(recordings));
    }

    /** The script names the folder for the last release if the repository has its commit. */
    private Optional<Path> release() {
        if (against != null) {
            if (letters().contains("u") && !against.equals("none") && !UpBench.isPackaged(Path.of(against))) {
                throw new IllegalArgumentException(
                        against + " is not packaged completely. Run ./mvnw package -DskipTests there.");
            }
            return against.equals("none") ? Optional.empty() : Optional.of(packaged(Path.of(against)));
        }
        String folder = System.getProperty("bench.release", "");
        return quick || folder.isEmpty() ? Optional.empty() : Optional.of(Path.of(folder));
    }

    private static Path packaged(Path folder) {
        if (!SalesPlan.isPackaged(folder)) {
            throw new IllegalArgumentException(
                    folder + " has no packaged node and wallet. Run ./mvnw package -DskipTests there.");
        }
        return folder;
    }

    private String letters() {
        if (parts.isEmpty()) {
            return otherPrograms ? "fq" : BenchParts.USUAL;
        }
        String letters = parts.stream().map(BenchParts::letters).collect(Collectors.joining());
        if (otherPrograms && !letters.matches(".*[fmqv].*")) {
            throw new IllegalArgumentException(
                    "--peers without a number compares with other programs. Add part f, q or v, or a number for b.");
        }
        return letters;
    }

    private static MeasuredNetwork network(String value) {
        return new MeasuredNetwork(number(value.replaceFirst("q$", "")), value.endsWith("q"));
    }

    private static int number(String value) {
        try {
            int number = Integer.parseInt(value);
            if (number > 0) {
                return number;
            }
        } catch (NumberFormatException e) {
            // Answered below, like zero.
        }
        throw new TypeConversionException("it takes numbers above 0, not '" + value + "'");
    }
}
