package dev.rensa.cli.status;

import dev.rensa.cli.local.NetworkSettings;
import dev.rensa.cli.rest.NodeClient;
import dev.rensa.cli.rest.RefusedException;
import dev.rensa.cli.rest.UnansweredException;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.protocol.api.PeersView.PeerView;
import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.api.standstill.StandstillCode;
import dev.rensa.protocol.api.standstill.StandstillView;
import java.io.PrintStream;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Prints where each node of the running network stands, and whether they agree. */
public final class Status {

    /** Two clocks that are each so far from this machine's can stop a ledger. */
    private static final long WRONG_CLOCK_SECONDS = 30;

    /** Nodes name a validator by so many digits of its key. */
    private static final int KEY_DIGITS = 8;

    private Status() {}

    /** Prints one line a node, how the nodes found each other, and the verdict. Returns whether a node reports a standstill. */
    public static boolean print(List<URI> nodes, Terminal terminal) {
        PrintStream out = terminal.out();
        Map<NodeClient, StatusView> answers = new LinkedHashMap<>();
        StandstillReport standstills = new StandstillReport();
        List<String> down = new ArrayList<>();
        Map<String, Long> clocks = new LinkedHashMap<>();
        List<String> keys = new ArrayList<>();
        Map<String, List<PeerView>> peers = new LinkedHashMap<>();
        List<String> memberNotes = new ArrayList<>();
        for (int index = 0; index < nodes.size(); index++) {
            String name = NetworkSettings.nodeName(index);
            try {
                NodeClient node = new NodeClient(name, nodes.get(index));
                StatusView status = node.status();
                standstill(node, status).ifPresent(found -> standstills.add(name, found));
                clocks.put(name, (status.timeMillis() - System.currentTimeMillis()) / 1_000);
                keys.add(name + " is " + status.nodeKey().substring(0, KEY_DIGITS));
                peers.put(name, node.peers().peers());
                memberNotes.addAll(MemberNotes.of(node, status));
                answers.put(node, status);
                out.printf("  %-10s %s%n", name, line(status));
            } catch (UnansweredException e) {
                down.add(name);
                out.printf("  %-10s does not answer%n", name);
            } catch (RefusedException e) {
                out.printf("  %-10s answers with an error: %s%n", name, e.getMessage());
            }
        }
        Set<String> localKeys =
                answers.values().stream().map(StatusView::nodeKey).collect(Collectors.toSet());
        List<String> discoveries = new ArrayList<>();
        peers.forEach((name, found) -> discoveries.addAll(PeerSources.sentences(name, found, localKeys)));
        if (!discoveries.isEmpty()) {
            out.println();
            discoveries.forEach(sentence -> out.printf("  %s%n", sentence));
        }
        out.printf("%n  %s%n", TipVerdict.of(answers));
        memberNotes.forEach(note -> terminal.say("  " + note));
        if (!standstills.lines().isEmpty()) {
            terminal.say("");
            standstills.lines().forEach(line -> terminal.say("  " + line));
            terminal.say("  Keys: " + String.join(", ", keys) + ".");
            if (!standstills.nodesWith(StandstillCode.CLOCKS_DISAGREE).isEmpty()) {
                printClocks(clocks, terminal);
            }
            printSteps(standstills, down, terminal);
        } else if (down.size() == nodes.size()) {
            printStep("Start what is down:", List.of(terminal.program() + " up"), terminal);
        }
        return !standstills.lines().isEmpty();
    }

    private static Optional<StandstillView> standstill(NodeClient node, StatusView status) {
        if (status.role() == null) {
            return Optional.empty();
        }
        return Optional.ofNullable(node.validators().standstill());
    }

    /** Starting a node risks nothing, so it comes first. */
    private static void printSteps(StandstillReport standstills, List<String> down, Terminal terminal) {
        String program = terminal.program();
        printStep(
                "Start what is down:",
                down.stream().map(name -> program + " start " + name).toList(),
                terminal);
        printStep(
                "Correct the cause, then restart each node that had it:",
                standstills
                        .nodesWith(
                                StandstillCode.KEY_IN_USE,
                                StandstillCode.RESTORE_MISSED,
                                StandstillCode.TRUSTED_BLOCK_MISSING)
                        .stream()
                        .map(name -> restart(name, terminal))
                        .toList(),
                terminal);
        boolean isResume = standstills.command().equals(Optional.of(StandstillView.RESUME));
        boolean mayBeLost =
                !standstills.nodesWith(StandstillCode.LEDGER_EXPECTED).isEmpty();
        if (isResume && mayBeLost) {
            printStep(
                    "If the network has made blocks before:",
                    List.of(program + " " + StandstillView.RESTORE),
                    terminal);
        }
        String condition = down.isEmpty() ? "To end the standstill" : "If that is not possible, or does not help";
        String heading = isResume && mayBeLost ? "If it has never made a block" : condition;
        printStep(
                heading + (isResume ? " (the command explains its risk and asks first):" : ":"),
                standstills.command().stream()
                        .map(command -> program + " " + command)
                        .toList(),
                terminal);
    }

    /** The node that reports the standstill may have the right clock. */
    private static void printClocks(Map<String, Long> secondsAhead, Terminal terminal) {
        List<String> all = new ArrayList<>();
        List<String> restarts = new ArrayList<>();
        secondsAhead.forEach((name, seconds) -> {
            all.add("%s %+d s".formatted(name, seconds));
            if (Math.abs(seconds) >= WRONG_CLOCK_SECONDS) {
                restarts.add(restart(name, terminal));
            }
        });
        terminal.say("  Compared with this machine's clock: " + String.join(", ", all) + ".");
        printStep("If this machine's clock is right, restart the nodes that differ from it:", restarts, terminal);
    }

    private static String restart(String name, Terminal terminal) {
        return terminal.program() + " kill " + name + " && " + terminal.program() + " start " + name;
    }

    private static void printStep(String heading, List<String> commands, Terminal terminal) {
        if (!commands.isEmpty()) {
            terminal.say("");
            terminal.say("  " + heading);
            commands.forEach(command -> terminal.say("    " + command));
        }
    }

    private static String line(StatusView status) {
        return "height %d  tip %s…  %d peers  %d in the mempool  %s"
                .formatted(
                        status.height(),
                        status.tip().substring(0, 16),
                        status.peers(),
                        status.mempoolTransactions(),
                        Objects.requireNonNullElse(
                                status.role(), status.mining().running() ? "mines" : "does not mine"));
    }
}
