package dev.rensa.cli.command;

import dev.rensa.cli.session.NodeSession;
import dev.rensa.cli.status.StandstillReport;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.client.http.HttpCall;
import dev.rensa.client.json.JsonObject;
import dev.rensa.protocol.api.standstill.StandstillCode;
import dev.rensa.protocol.api.standstill.StandstillView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One run of {@code validators resume}: shows what the validators ask, and confirms it until a block follows. */
final class Resumption {

    private static final HttpCall VALIDATORS = HttpCall.get("validators");

    /** Several leader timeouts. A validator asks for a block right after its confirmation. */
    private static final Duration BLOCK_TIME = Duration.ofSeconds(15);

    /** A validator that started later also asks later. */
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final Duration PAUSE = Duration.ofMillis(250);

    private final Terminal terminal;
    private final List<NodeSession.Reached> nodes;
    private final boolean force;

    /** Each node gets one answer per code, so that {@code --yes} never confirms a situation that has changed. */
    private final Set<String> asked = new HashSet<>();

    private final Set<String> withoutVotes = new HashSet<>();
    private final Set<String> confirmed = new LinkedHashSet<>();
    private final List<CommandFailure> failures = new ArrayList<>();

    private record Report(NodeSession.Reached node, JsonObject view) {

        long height() {
            return view.number("finalHeight");
        }

        Optional<StandstillView> standstill() {
            return StandstillReport.read(view);
        }
    }

    private record Question(Report report, StandstillView standstill, StandstillView.ConfirmationView confirmation) {

        String name() {
            return report.node().name();
        }

        String subject() {
            return report.node().key() + " " + standstill.code();
        }
    }

    Resumption(NodeSession session, boolean force) {
        this.terminal = session.terminal();
        this.nodes = session.reach();
        this.force = force;
    }

    void run() {
        List<Report> reports = nodes.stream()
                .map(node -> new Report(node, node.ask(VALIDATORS)))
                .toList();
        List<Question> first = questions(reports);
        if (first.isEmpty()) {
            endWithoutQuestion(reports);
            return;
        }
        BooleanSupplier goesOn = () -> first.stream().anyMatch(Resumption::hasNewBlock);
        boolean isQuorum = nodes.size() >= reports.getFirst().view().number("quorum");
        do {
            try {
                confirm(reports, goesOn);
            } catch (CommandFailure failure) {
                failures.add(failure);
            }
            if (failures.isEmpty()) {
                await(
                        isQuorum ? PATIENCE : BLOCK_TIME,
                        () -> goesOn.getAsBoolean() || !questions(read()).isEmpty());
            }
            reports = read();
        } while (failures.isEmpty()
                && !goesOn.getAsBoolean()
                && !questions(reports).isEmpty());
        if (confirmed.isEmpty() && !failures.isEmpty()) {
            throw failures.getFirst();
        }
        if (!goesOn.getAsBoolean()) {
            throw unfinished(reports);
        }
        failures.forEach(failure -> terminal.note(String.valueOf(failure.getMessage())));
        finish("Blocks become final again.");
    }

    private void endWithoutQuestion(List<Report> reports) {
        List<String> problems = describe(reports);
        if (!problems.isEmpty()) {
            throw new CommandFailure(
                            ExitStatus.REFUSED,
                            "nothing-to-confirm",
                            "None of these nodes asks for a confirmation, so nothing was done.")
                    .listing(problems);
        }
        finish("No node reports a standstill, so nothing was done. An idle node reports one after its next heartbeat.");
    }

    private void finish(String sentence) {
        terminal.result(JsonObject.EMPTY.with("confirmed", List.copyOf(confirmed)));
        terminal.say(sentence);
    }

    private CommandFailure unfinished(List<Report> reports) {
        return new CommandFailure(
                        ExitStatus.PARTIAL,
                        "partly-done",
                        "Confirmed on " + String.join(", ", confirmed) + ", but no block has followed yet. Repeat the"
                                + " command for the other validators that ask.")
                .listing(Stream.concat(
                                failures.stream().map(failure -> String.valueOf(failure.getMessage())),
                                describe(reports).stream())
                        .toList())
                .with("confirmed", List.copyOf(confirmed));
    }

    private void confirm(List<Report> reports, BooleanSupplier goesOn) {
        List<Question> questions = questions(reports);
        describe(reports).forEach(terminal::note);
        questions.stream()
                .map(it -> "Risk: " + it.confirmation().risk())
                .distinct()
                .forEach(terminal::note);
        if (!force) {
            questions.forEach(question -> requireUndisputed(question, reports));
            requireSurvivingVotes(questions);
        }
        terminal.confirm(
                "Confirm this on " + questions.stream().map(Question::name).collect(Collectors.joining(", ")) + "?",
                "This was not confirmed.");
        questions.forEach(question -> asked.add(question.subject()));
        for (Question question : questions) {
            if (goesOn.getAsBoolean()) {
                terminal.note(question.name() + " no longer needs a confirmation.");
                continue;
            }
            // Each such validator counts as faulty, so the next one is confirmed only if this one is not enough.
            if (send(question) && question.standstill().hasCode(StandstillCode.VOTES_LOST)) {
                await(BLOCK_TIME, goesOn);
            }
        }
    }

    /** The operator's other nodes may know what the peers of this validator have kept from it. */
    private static void requireUndisputed(Question question, List<Report> reports) {
        long height = question.report().height();
        Optional<String> objector = reports.stream()
                .filter(other -> other.height() > height
                        || (height == 0
                                && other.standstill()
                                        .filter(it -> it.hasCode(StandstillCode.LEDGER_LOST))
                                        .isPresent()))
                .map(other -> other.node().name())
                .findFirst();
        if (objector.isPresent() || question.confirmation().disputed()) {
            throw new CommandFailure(
                    ExitStatus.REFUSED,
                    "disputed",
                    question.name() + " was not confirmed, because " + objector.orElse("another validator")
                            + " may know a later state of the ledger. Add --force only if you know that this is wrong.");
        }
    }

    /** A quorum can have made a block final that no other node has received. */
    private void requireSurvivingVotes(List<Question> questions) {
        List<Question> lost = questions.stream()
                .filter(question -> question.standstill().hasCode(StandstillCode.VOTES_LOST))
                .toList();
        lost.forEach(question -> withoutVotes.add(question.subject()));
        if (lost.stream()
                .anyMatch(it -> withoutVotes.size() >= it.report().view().number("quorum"))) {
            throw new CommandFailure(
                    ExitStatus.REFUSED,
                    "quorum-lost",
                    "A quorum of validators has lost its votes, so final blocks may be lost too. Back up the node with"
                            + " the most blocks, and restore that backup. Add --force only if you know that no later"
                            + " block was final.");
        }
    }

    private boolean send(Question question) {
        try {
            question.report()
                    .node()
                    .ask(HttpCall.of("POST", "validators", "resume")
                            .query("situation", question.confirmation().situation()));
            confirmed.add(question.name());
            terminal.note(question.name() + " has accepted it.");
            return true;
        } catch (CommandFailure failure) {
            failures.add(failure);
            return false;
        }
    }

    private List<Question> questions(List<Report> reports) {
        return reports.stream()
                .flatMap(report -> report
                        .standstill()
                        .flatMap(it -> Optional.ofNullable(it.confirmation()).map(ask -> new Question(report, it, ask)))
                        .stream())
                .filter(question -> !asked.contains(question.subject()))
                .toList();
    }

    private static boolean hasNewBlock(Question question) {
        return read(question.report().node())
                .filter(now -> now.height() > question.report().height())
                .isPresent();
    }

    private List<Report> read() {
        return nodes.stream().flatMap(node -> read(node).stream()).toList();
    }

    /** A node that stops answering must not hide what was confirmed on the others. */
    private static Optional<Report> read(NodeSession.Reached node) {
        try {
            return Optional.of(new Report(node, node.ask(VALIDATORS)));
        } catch (CommandFailure _) {
            return Optional.empty();
        }
    }

    private static List<String> describe(List<Report> reports) {
        StandstillReport all = new StandstillReport();
        reports.forEach(report ->
                report.standstill().ifPresent(it -> all.add(report.node().name(), it)));
        return all.lines();
    }

    private void await(Duration limit, BooleanSupplier condition) {
        long deadline = System.nanoTime() + limit.toNanos();
        try (var _ = terminal.progress("Waiting for a block")) {
            while (!condition.getAsBoolean() && System.nanoTime() - deadline < 0) {
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }
    }
}
