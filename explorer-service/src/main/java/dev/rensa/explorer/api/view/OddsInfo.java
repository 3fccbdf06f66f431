package dev.rensa.explorer.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.explorer.lab.HashShare;
import dev.rensa.explorer.lab.Odds;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** What an attacker with a share of all hashes can do. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record OddsInfo(
        double share,
        String basis,
        boolean majority,
        List<AtConfirmations> confirmations,
        @Nullable Integer safeConfirmations,
        double selfishRevenue,
        double selfishThreshold) {

    private static final int SHOWN = 12;
    private static final double RISK = 0.001;
    private static final double HALF = 0.5;

    /** Probabilities that a double spend succeeds. */
    public record AtConfirmations(int confirmations, double nakamoto, double rosenfeld) {}

    public static OddsInfo of(HashShare share) {
        double part = share.share();
        OptionalInt safe = Odds.confirmationsFor(part, RISK);
        return new OddsInfo(
                part,
                share.basis(),
                part >= HALF,
                IntStream.rangeClosed(0, SHOWN)
                        .mapToObj(n -> new AtConfirmations(n, Odds.nakamoto(part, n), Odds.rosenfeld(part, n)))
                        .toList(),
                safe.isPresent() ? safe.getAsInt() : null,
                Odds.selfishRevenue(part, HALF),
                Odds.selfishThreshold(HALF));
    }
}
