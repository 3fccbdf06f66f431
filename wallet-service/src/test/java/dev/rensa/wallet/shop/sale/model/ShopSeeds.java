package dev.rensa.wallet.shop.sale.model;

import dev.rensa.wallet.fixture.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Plays the seeds of {@link ShopYearsTest} without Maven. The arguments are seeds or ranges, such as {@code 1..1000}. */
final class ShopSeeds {

    private ShopSeeds() {}

    public static void main(String[] arguments) throws IOException {
        Path folder = Files.createTempDirectory("rensa-shop-years");
        long[] seeds = Stream.of(arguments)
                .map(range -> range.split("\\.\\.", 2))
                .flatMapToLong(
                        ends -> LongStream.rangeClosed(Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1])))
                .toArray();
        int failed = 0;
        for (long seed : seeds) {
            Path directory = Files.createDirectory(folder.resolve("seed"));
            TestDatabase.create(directory);
            Map<BusinessRule, String> violations = ShopYears.play(seed, directory);
            violations.forEach((rule, facts) -> System.out.println("seed " + seed + " " + rule + ": " + facts));
            failed += violations.isEmpty() ? 0 : 1;
            delete(directory);
        }
        delete(folder);
        System.out.println((seeds.length - failed) + " seeds passed, " + failed + " failed");
        System.exit(failed == 0 ? 0 : 1);
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.toList().reversed()) {
                Files.delete(file);
            }
        }
    }
}
