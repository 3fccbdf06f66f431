package dev.rensa.cli.demo;

import dev.rensa.cli.local.HomeProcesses;
import dev.rensa.cli.local.NetworkSettings;
import dev.rensa.cli.rest.NodeClient;
import dev.rensa.cli.rest.UnansweredException;
import dev.rensa.client.Rensa;
import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.block.RulesVersion;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;

/** Plays the story against the network that runs; {@code ./rensa demo} starts it. */
public final class Demo {
    private Demo() {}

    /** Returns whether every step held. */
    public static boolean play(HomeProcesses processes, NetworkSettings settings, Rensa wallet, PrintStream out) {
        try {
            DemoStage stage = new DemoStage(nodesOf(settings), wallet, processes, new StoryPrinter(out));
            if (StatusView.QUORUM.equals(stage.first().status().consensus())) {
                playWithValidators(stage, settings.hasLab());
            } else {
                playWithMiners(stage);
            }
            out.printf("%nEvery step held. Look around: %s%n", settings.explorer());
            return true;
        } catch (StoryBrokenException | UnansweredException e) {
            out.printf("%nThis step does not hold: %s.%n", e.getMessage());
            return false;
        }
    }

    private static void playWithValidators(DemoStage stage, boolean hasLab) {
        List<Step> steps = new ArrayList<>(new FinalityStory(stage).steps());
        if (stage.wallet().status().hasAssets()) {
            CafeStory cafe = new CafeStory(stage, hasLab);
            steps.addAll(cafe.steps());
            if (stage.wallet().status().hasHolds()) {
                steps.addAll(new ExchangeStory(stage, cafe::symbol).steps());
            }
        }
        StatusView.LedgerView ledger = stage.first().status().ledger();
        if (ledger != null && ledger.rules() >= RulesVersion.JOINT) {
            steps.addAll(new TreasuryStory(stage).steps());
        }
        stage.printer().tell(steps);
    }

    private static void playWithMiners(DemoStage stage) {
        TransferStory story = new TransferStory(stage);
        try {
            stage.printer().tell(story.steps());
        } finally {
            story.tidyUp();
        }
    }

    private static List<NodeClient> nodesOf(NetworkSettings settings) {
        List<NodeClient> nodes = new ArrayList<>();
        for (int index = 0; index < settings.nodes().size(); index++) {
            nodes.add(new NodeClient(
                    NetworkSettings.nodeName(index), settings.nodes().get(index)));
        }
        return nodes;
    }
}
