package dev.rensa.explorer.lab;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The story of a double spend as it stands. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record StoryView(
        String state,
        @Nullable String step,
        List<String> done,
        List<String> honest,
        List<String> attackers,
        int confirmations,
        int attackerBlocks,
        double share,
        String shareBasis,
        double nakamoto,
        double rosenfeld,
        Facts facts,
        @Nullable String problem) {

    private static final List<String> STEPS = List.of("fund", "split", "pay", "mine", "heal");

    /**
     * One step.
     *
     * @param state {@code done}, {@code running}, {@code next}, {@code failed} or {@code later}
     */
    public record StepView(String name, String state) {}

    /** All steps in order. */
    public List<StepView> steps() {
        return STEPS.stream().map(name -> new StepView(name, stateOf(name))).toList();
    }

    private String stateOf(String name) {
        if (done.contains(name)) {
            return "done";
        }
        if (!name.equals(step)) {
            return "later";
        }
        return state.equals("ready") ? "next" : state;
    }

    /** What became known so far; what is not known yet is absent. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Facts(
            @Nullable String attackerAddress,
            @Nullable String merchantAddress,
            @Nullable String secondAddress,
            @Nullable Long amount,
            @Nullable Long forkHeight,
            @Nullable String payment,
            @Nullable String doubleSpend,
            @Nullable Long merchantSaw,
            @Nullable String stands,
            @Nullable String tip) {

        static final Facts NONE = new Facts(null, null, null, null, null, null, null, null, null, null);

        Facts funded(StoryAccounts accounts, long paid, long height) {
            return new Facts(
                    accounts.attackerAddress(),
                    accounts.merchantAddress(),
                    accounts.secondAddress(),
                    paid,
                    height,
                    payment,
                    doubleSpend,
                    merchantSaw,
                    stands,
                    tip);
        }

        Facts paid(String paymentId, String doubleSpendId) {
            return new Facts(
                    attackerAddress,
                    merchantAddress,
                    secondAddress,
                    amount,
                    forkHeight,
                    paymentId,
                    doubleSpendId,
                    merchantSaw,
                    stands,
                    tip);
        }

        Facts seen(long confirmations) {
            return new Facts(
                    attackerAddress,
                    merchantAddress,
                    secondAddress,
                    amount,
                    forkHeight,
                    payment,
                    doubleSpend,
                    confirmations,
                    stands,
                    tip);
        }

        Facts ended(String standing, String commonTip) {
            return new Facts(
                    attackerAddress,
                    merchantAddress,
                    secondAddress,
                    amount,
                    forkHeight,
                    payment,
                    doubleSpend,
                    merchantSaw,
                    standing,
                    commonTip);
        }
    }
}
