package dev.rensa.wallet.policy;

import java.util.Map;
import java.util.Set;

/** Policies with one limit. */
public final class TestPolicies {

    private TestPolicies() {}

    public static Policy maxTransfer(long mon) {
        return new Policy(mon, null, null, Set.of(), Map.of());
    }

    public static Policy maxDay(long mon) {
        return new Policy(null, mon, null, Set.of(), Map.of());
    }
}
