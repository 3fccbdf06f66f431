package dev.rensa.bench;

import static java.util.Objects.requireNonNullElse;

import dev.rensa.bench.finality.FinalityBench;
import dev.rensa.bench.sales.SalesPlan;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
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

    @Option(names = "--peers")
    private boolean withCometBft;

    @Option(names = "--seconds")
    private @Nullable Integer seconds;

    @Option(names = "--round")
    private @Nullable Integer round;

    @Option(names = "--databases", split = ",", defaultValue = "sqlite,postgresql")
    private List<SalesPlan.Store> databases = new ArrayList<>();

    @Option(names = "--rows", split = ",", defaultValue = "transfers,main")
    private List<SalesPlan.Row> rows = new ArrayList<>();

    @Option(names = "--clients", split = ",", defaultValue = "256,1")
    private List<Integer> clients = new ArrayList<>();

    @Option(names = "--warm-ups")
    private @Nullable Integer warmUps;

    @Option(names = "--against")
    private @Nullable String against;

    @Option(names = "--markdown")
    private @Nullable Path markdown;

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
                    .registerConverter(Integer.class, BenchArguments::number)
                    .parseArgs(arguments.toArray(String[]::new));
        } catch (ParameterException e) {
            throw new IllegalArgumentException(e.getMessage() + ".", e);
        }
        return given.options();
    }

    private BenchOptions options() {
        return new BenchOptions(
                parts.isEmpty()
                        ? List.of(Part.values())
                        : parts.stream().map(BenchArguments::part).toList(),
                withCometBft,
                new SalesPlan(
                        databases.stream().distinct().toList(),
                        rows.stream().distinct().toList(),
                        clients,
                        quick ? 300 : 2_000,
                        Duration.ofSeconds(requireNonNullElse(seconds, quick ? 3 : 60)),
                        requireNonNullElse(warmUps, quick ? 1 : 60),
                        release()),
                new FinalityBench.Plan(
                        requireNonNullElse(round, quick ? 1_000 : 20_000),
                        requireNonNullElse(warmUps, quick ? 1 : 10),
                        requireNonNullElse(seconds, quick ? 3 : 15)),
                requireNonNullElse(round, quick ? 1_000 : 64_000),
                requireNonNullElse(round, quick ? 500 : 5_000),
                Duration.ofMillis(quick ? 300 : 3_000),
                Optional.ofNullable(markdown));
    }

    /** The script names the folder for the last release if the repository has its commit. */
    private Optional<Path> release() {
        if (against != null) {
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

    private static Part part(String name) {
        return Stream.of(Part.values())
                .filter(part -> part.toString().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("bench has no part '" + name + "'."));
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
