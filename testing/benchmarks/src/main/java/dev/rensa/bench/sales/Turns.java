package dev.rensa.bench.sales;

import dev.rensa.bench.report.Rounds;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Versions that use the machine in turn. The current one is the first. */
final class Turns implements AutoCloseable {

    private final List<ShopNetwork> networks = new ArrayList<>();

    /** Starts a further version while the others are suspended. */
    void add(Supplier<ShopNetwork> start) {
        networks.forEach(ShopNetwork::suspend);
        networks.add(start.get());
    }

    /** Gives each version one turn. */
    <T> List<T> each(Function<ShopNetwork, T> turn) {
        return networks.stream().map(network -> turn.apply(only(network))).toList();
    }

    /** Gives each version several turns, and returns the results by version. */
    <T> List<Rounds<T>> rounds(int count, Function<ShopNetwork, T> turn) {
        List<List<T>> results = Stream.generate(() -> each(turn)).limit(count).toList();
        return IntStream.range(0, networks.size())
                .mapToObj(version -> new Rounds<>(
                        results.stream().map(round -> round.get(version)).toList()))
                .toList();
    }

    private ShopNetwork only(ShopNetwork running) {
        networks.stream().filter(other -> !other.equals(running)).forEach(ShopNetwork::suspend);
        running.resume();
        return running;
    }

    @Override
    public void close() {
        networks.forEach(ShopNetwork::close);
    }
}
