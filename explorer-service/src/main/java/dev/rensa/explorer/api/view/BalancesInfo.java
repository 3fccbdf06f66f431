package dev.rensa.explorer.api.view;

import java.util.List;

/** The balance history of an account. */
public record BalancesInfo(String address, long height, boolean whole, List<PointInfo> points) {

    /** A balance after a block. */
    public record PointInfo(long height, long timestampMillis, long balance) {}
}
