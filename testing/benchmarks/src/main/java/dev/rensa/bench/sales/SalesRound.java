package dev.rensa.bench.sales;

import java.util.Map;
import java.util.function.ToDoubleFunction;

/** The figures of a time in which tills have sold. */
record SalesRound(int sales, double seconds, double p50Millis, double p99Millis, Usage before, Usage after) {

    /**
     * What the processes have used since their start.
     *
     * @param bytes written by the wallet and its database server
     */
    record Usage(
            double walletMillis,
            double serverMillis,
            double nodesMillis,
            double compilersMillis,
            double bytes,
            long blocks,
            Map<Step, Double> steps) {

        /** The CPU time of all services, without their compilers. */
        double servicesMillis() {
            return walletMillis + serverMillis + nodesMillis;
        }
    }

    double perSecond() {
        return sales / seconds;
    }

    double used(ToDoubleFunction<Usage> what) {
        return what.applyAsDouble(after) - what.applyAsDouble(before);
    }

    /** The compilers' share of the services' CPU time. It is negative if a compiler thread has ended. */
    double compilersShare() {
        return used(Usage::compilersMillis) / (used(Usage::compilersMillis) + used(Usage::servicesMillis));
    }

    double perSale(Step step) {
        return perSale(usage -> usage.steps().getOrDefault(step, Double.NaN));
    }

    double perSale(ToDoubleFunction<Usage> what) {
        return used(what) / sales;
    }
}
