package dev.rensa.cli.command;

import dev.rensa.cli.member.KnownMembers;
import dev.rensa.cli.session.NodeSession;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Display;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.cli.terminal.TextTable;
import dev.rensa.client.http.HttpCall;
import dev.rensa.client.json.JsonObject;
import dev.rensa.protocol.api.ValidatorsView.ValidatorView;
import dev.rensa.protocol.quorum.FaultTolerance;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Watches and changes the validators. A vote goes to each validator among the named nodes. */
@Command(name = "validators", description = "Show, change or resume the validators, and upgrade the rules.")
public final class ValidatorCommands {

    private static final HttpCall VALIDATORS = HttpCall.get("validators");
    private static final String NODE = "a member's or local node's name, or its key in either form";
    private static final String FORCE = "insist, although the validators find it unsafe";

    private ValidatorCommands() {}

    @Command(
            name = "list",
            aliases = "show",
            description = "Show the validators and the rules.",
            footer = "validators list")
    static void list(@Mixin NodeSession session) {
        List<NodeSession.Reached> nodes = session.reach();
        show(nodes.getFirst().ask(VALIDATORS), nodes, session.terminal());
    }

    @Command(
            name = "resume",
            description = {
                "End a standstill that waits for a person: a first start, lost volumes, or the date.",
                "It says what it risks, and asks first, unless you add --yes."
            },
            footer = {"validators resume", "validators resume --node-url http://127.0.0.1:8080"})
    static void resume(
            @Option(names = "--force", description = "insist, although later blocks may have existed") boolean force,
            @Mixin NodeSession session) {
        new Resumption(session, force).run();
    }

    @Command(
            name = "add",
            description = {
                "Vote for a node to become a validator.",
                "The change happens when a quorum has voted for it."
            },
            footer = {"validators add node-5", "validators add KEY --node-url http://127.0.0.1:8080"})
    static void add(
            @Parameters(paramLabel = "NODE", description = NODE) String node,
            @Option(names = "--force", description = FORCE) boolean force,
            @Mixin NodeSession session) {
        vote(node, true, force, session);
    }

    @Command(
            name = "remove",
            description = {"Vote for the removal of a validator.", "It asks first, unless you add --yes."},
            footer = "validators remove node-4")
    static void remove(
            @Parameters(paramLabel = "NODE", description = NODE) String node,
            @Option(names = "--force", description = FORCE) boolean force,
            @Mixin NodeSession session) {
        vote(node, false, force, session);
    }

    @Command(
            name = "arm",
            description = {
                "Arm validators for the next version of the rules.",
                "The network switches when all are armed, and can never go back. It asks first, unless you add --yes."
            },
            footer = "validators arm")
    static void arm(
            @Option(names = "--force", description = "insist, although connected nodes are too old") boolean force,
            @Mixin NodeSession session) {
        List<NodeSession.Reached> nodes = session.reach();
        List<NodeSession.Reached> validators = NodeSession.validators(nodes);
        NodeSession.Reached witness = validators.getFirst();
        JsonObject view = witness.ask(VALIDATORS);
        JsonObject rules = view.object("rules");
        long next = rules.number("current") + 1;
        if (next <= rules.number("known")) {
            session.terminal()
                    .confirm("Arm " + names(validators) + " for rules " + next
                            + "? After the switch, older programs cannot follow.");
            sendToAll(
                    validators,
                    HttpCall.of("PUT", "validators", "rules", Long.toString(next))
                            .query("force", force),
                    session);
            List<String> armed = Stream.concat(
                            rules.texts("armed").stream(), validators.stream().map(NodeSession.Reached::key))
                    .toList();
            if (armed.containsAll(keys(view))) {
                session.await(
                        "rules " + next,
                        () -> witness.ask(VALIDATORS).object("rules").number("current") >= next);
            } else {
                requireAllReached(nodes, session);
            }
        }
        show(witness.ask(VALIDATORS), nodes, session.terminal());
    }

    @Command(
            name = "disarm",
            description = "Take the arming back, before the rules switch.",
            footer = "validators disarm")
    static void disarm(@Mixin NodeSession session) {
        List<NodeSession.Reached> nodes = session.reach();
        List<NodeSession.Reached> validators = NodeSession.validators(nodes);
        NodeSession.Reached witness = validators.getFirst();
        List<String> all = keys(witness.ask(VALIDATORS));
        sendToAll(validators, HttpCall.of("DELETE", "validators", "rules"), session);
        if (validators.size() < all.size()) {
            requireAllReached(nodes, session);
        }
        show(witness.ask(VALIDATORS), nodes, session.terminal());
    }

    private static void vote(String node, boolean add, boolean force, NodeSession session) {
        List<NodeSession.Reached> nodes = session.reach();
        List<NodeSession.Reached> validators = NodeSession.validators(nodes);
        String key = KnownMembers.keyOf(node, nodes);
        // A validator that is voted out is cut off, and then knows nothing about the others.
        NodeSession.Reached witness = validators.stream()
                .filter(validator -> !validator.key().equals(key))
                .findFirst()
                .orElse(validators.getFirst());
        JsonObject before = witness.ask(VALIDATORS);
        int after = keys(before).size() + (add ? 1 : -1);
        if (keys(before).contains(key) != add && after > 0) {
            session.terminal().note(new FaultTolerance(after).inWords());
        }
        if (!add && keys(before).contains(key)) {
            KnownMembers.of(witness).afterRemoval(key).ifPresent(session.terminal()::note);
            session.terminal().confirm("Let " + names(validators) + " vote for the removal of " + node + "?");
        }
        BooleanSupplier isDone = () -> keys(witness.ask(VALIDATORS)).contains(key) == add;
        try {
            sendToAll(
                    validators,
                    HttpCall.of(add ? "PUT" : "DELETE", "validators", key).query("force", force),
                    session);
        } catch (CommandFailure failure) {
            // The first votes may have been enough, and a removed validator refuses its own.
            if (keys(before).contains(key) == add || !isDone.getAsBoolean()) {
                throw failure;
            }
        }
        if (validators.size() >= before.number("quorum")) {
            session.await("the change", isDone);
        } else if (!isDone.getAsBoolean()) {
            requireAllReached(nodes, session);
            session.terminal()
                    .note("The change needs the votes of " + before.number("quorum")
                            + " validators. Each runs this command for its node.");
        }
        show(witness.ask(VALIDATORS), nodes, session.terminal());
    }

    private static void sendToAll(List<NodeSession.Reached> validators, HttpCall call, NodeSession session) {
        List<NodeSession.Reached> accepted = new ArrayList<>();
        for (NodeSession.Reached validator : validators) {
            try {
                validator.ask(call);
            } catch (CommandFailure failure) {
                throw accepted.isEmpty() ? failure : partlyDone(accepted, String.valueOf(failure.getMessage()));
            }
            accepted.add(validator);
            session.terminal().note(validator.name() + " has accepted it.");
        }
    }

    /** An operator who names only some validators has done the whole task when these have accepted it. */
    private static void requireAllReached(List<NodeSession.Reached> nodes, NodeSession session) {
        if (nodes.size() < session.namedCount()) {
            throw partlyDone(NodeSession.validators(nodes), "Repeat the command when the other nodes answer.");
        }
    }

    private static CommandFailure partlyDone(List<NodeSession.Reached> accepted, String rest) {
        return new CommandFailure(
                ExitStatus.PARTIAL, "partly-done", "Only " + names(accepted) + " accepted it. " + rest);
    }

    private static List<String> keys(JsonObject view) {
        return view.list("validators", validator -> validator.text("nodeKey"));
    }

    private static String names(List<NodeSession.Reached> nodes) {
        return nodes.stream().map(NodeSession.Reached::name).collect(Collectors.joining(", "));
    }

    /** The command has done its work by now, so missing names must not make it fail. */
    private static KnownMembers members(NodeSession.Reached node) {
        try {
            return KnownMembers.of(node);
        } catch (CommandFailure _) {
            return new KnownMembers(JsonObject.EMPTY);
        }
    }

    private static String presence(JsonObject validator) {
        return switch (validator.findText("presence").orElse("")) {
            case ValidatorView.ACTIVE -> "takes part";
            case ValidatorView.UNKNOWN -> "no direct link";
            default -> validator.flag("connected") ? "connected" : "not connected";
        };
    }

    private static void show(JsonObject view, List<NodeSession.Reached> nodes, Terminal terminal) {
        JsonObject rules = view.object("rules");
        KnownMembers members = members(nodes.getFirst());
        UnaryOperator<String> named =
                key -> key + members.nameOf(key).map(name -> " (" + name + ")").orElse("");
        TextTable table = new TextTable(2, 3).row("NAME", "KEY", "PROPOSED", "MISSED", "");
        for (JsonObject validator : view.list("validators", each -> each)) {
            String key = validator.text("nodeKey");
            List<String> notes = new ArrayList<>();
            notes.add(presence(validator));
            if (rules.texts("armed").contains(key)) {
                notes.add("armed");
            }
            validator
                    .findObject("ballot")
                    .ifPresent(ballot ->
                            notes.add("votes to " + ballot.text("action") + " " + named.apply(ballot.text("nodeKey"))));
            String name = validator
                    .findText("name")
                    .or(() -> nodes.stream()
                            .filter(node -> node.key().equals(key) && !members.hasList())
                            .map(NodeSession.Reached::name)
                            .findFirst())
                    .or(() -> validator.findText("claimedName").map(claim -> "calls itself \"" + claim + "\""))
                    .orElse("");
            table.row(name, key, validator.number("proposed"), validator.number("missed"), String.join(", ", notes));
        }
        long current = rules.number("current");
        terminal.result(view);
        terminal.say(Display.count(keys(view).size(), "validator") + "; a block needs " + view.number("quorum")
                + ". Block " + view.number("finalHeight") + " is final.");
        terminal.say(table);
        terminal.say("The network has rules " + current
                + (rules.number("known") > current
                        ? ". " + terminal.command("validators arm") + " upgrades them."
                        : ", the newest that this node knows."));
        rules.findText("waiting").map(Display::sentence).ifPresent(terminal::say);
        rules.list("tooOld", old -> old.text("name") + " is too old: " + old.text("agent") + ".")
                .forEach(terminal::say);
        view.list(
                        "evidence",
                        each -> "Validator " + named.apply(each.text("validator"))
                                + " has signed conflicting votes. Remove it.")
                .forEach(terminal::say);
        view.findText("problem").map(Display::sentence).ifPresent(terminal::say);
    }
}
