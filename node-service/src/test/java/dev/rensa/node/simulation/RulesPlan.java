package dev.rensa.node.simulation;

import dev.rensa.protocol.block.RulesVersion;
import java.util.Random;

/** What a story does about the rules. Consecutive seeds take turns, so that few seeds cover all plans. */
enum RulesPlan {
    /** All validators are armed but an honest one, so the rules must stay. */
    ONE_UNARMED,
    /** The validators are armed during the faults, and pass through all versions. */
    SWITCH,
    /** The genesis has assets, and the validators are armed for the rules after them. */
    ASSETS_FROM_GENESIS;

    static RulesPlan of(long seed) {
        return values()[Math.floorMod(seed, values().length)];
    }

    int genesisRules() {
        return this == ASSETS_FROM_GENESIS ? RulesVersion.ASSETS : RulesVersion.COIN;
    }

    /**
     * Arms the nodes at random moments.
     *
     * @param honest a validator that stays one
     */
    void arm(World world, SimulatedNode honest, Random random, long withinMillis) {
        for (SimulatedNode node : world.nodes()) {
            if (this != ONE_UNARMED || !node.equals(honest)) {
                world.schedule()
                        .after(
                                random.nextLong(withinMillis),
                                () -> world.order(node, () -> node.rulesSwitch().arm(RulesVersion.NEWEST, false)));
            }
        }
    }

    /** Checks the rules of the honest nodes, after the faults have ended. */
    void check(World world) {
        int expected = this == ONE_UNARMED ? RulesVersion.COIN : RulesVersion.NEWEST;
        world.await(
                "all have rules " + expected, () -> world.honest().stream().allMatch(node -> node.rules() == expected));
    }
}
