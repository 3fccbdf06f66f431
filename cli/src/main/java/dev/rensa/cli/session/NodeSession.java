package dev.rensa.cli.session;

import dev.rensa.cli.rest.JsonClient;
import dev.rensa.cli.rest.NodeClient;
import dev.rensa.cli.rest.RefusedException;
import dev.rensa.cli.rest.UnansweredException;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.http.HttpCall;
import dev.rensa.client.joint.JointLedger;
import dev.rensa.client.json.JsonObject;
import dev.rensa.protocol.text.HeaderKey;
import dev.rensa.transport.NoAnswerException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The nodes of one command. Validators and the clock are matters of nodes, not of the wallet. */
public final class NodeSession {

    private static final Duration ANSWER_TIME = Duration.ofSeconds(10);
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration PAUSE = Duration.ofMillis(100);

    @Option(
            names = "--node-url",
            paramLabel = "URL",
            split = ",",
            description = "a node (default: RENSA_NODE_URL, or all of ./rensa up); its admin key is RENSA_ADMIN_KEY")
    List<String> urls = new ArrayList<>();

    @Mixin
    Terminal terminal;

    public NodeSession(Terminal terminal) {
        this.terminal = terminal;
    }

    /** A node with the status that it had at first. */
    public record Reached(NodeClient client, JsonObject status) {

        public String name() {
            return status.findText("name").orElse(client.base().toString());
        }

        public String key() {
            return status.text("nodeKey");
        }

        public boolean isValidator() {
            return status.findText("role").equals(Optional.of("validator"));
        }

        /** Sends a call, and names this node in a failure. */
        public JsonObject ask(HttpCall call) {
            ExitStatus lost = call.method().equals("GET") ? ExitStatus.UNAVAILABLE : ExitStatus.OPEN;
            try {
                return client.send(call);
            } catch (RefusedException refusal) {
                throw isTemporary(refusal.status(), refusal.code())
                        ? unanswered(lost)
                        : refused(refusal.code(), refusal.detail());
            } catch (UnansweredException | IllegalArgumentException e) {
                throw unanswered(lost);
            }
        }

        /** Runs steps of a joint account, and names this node in a failure. */
        public <T> T withJointLedger(Function<JointLedger, T> steps) {
            try (JointLedger ledger = client.jointLedger()) {
                return steps.apply(ledger);
            } catch (RefusalException refusal) {
                throw isTemporary(refusal.status(), refusal.code())
                        ? unanswered(ExitStatus.UNAVAILABLE)
                        : refused(refusal.code(), refusal.detail());
            } catch (UnansweredException e) {
                throw unanswered(ExitStatus.UNAVAILABLE);
            }
        }

        private static boolean isTemporary(int status, String code) {
            return status >= 500 || status == 408 || (status == 429 && code.isEmpty());
        }

        private CommandFailure refused(String code, String detail) {
            String hint = switch (code) {
                case "admin-key-required" -> " Put its admin key into RENSA_ADMIN_KEY.";
                case "unsafe-change" -> " To insist with this command, add --force.";
                default -> "";
            };
            return new CommandFailure(ExitStatus.REFUSED, code, name() + " refuses: " + detail + "." + hint);
        }

        private CommandFailure unanswered(ExitStatus exit) {
            return new CommandFailure(
                    exit, "no-answer", name() + " does not answer. Look at its state before you repeat the command.");
        }
    }

    public Terminal terminal() {
        return terminal;
    }

    /** Whether they are the nodes of {@code ./rensa up}. */
    public boolean isLocal() {
        return urls.isEmpty() && terminal.variable("RENSA_NODE_URL").isEmpty();
    }

    /** The nodes that answer. */
    public List<Reached> answering() {
        List<Reached> nodes = new ArrayList<>();
        for (String url : addresses()) {
            NodeClient client = connect(url);
            try {
                JsonObject status = client.send(HttpCall.of("GET", "status"));
                // The status of another service lacks this field.
                nodes.add(new Reached(client, status.with("nodeKey", status.text("nodeKey"))));
            } catch (UnansweredException | RefusedException | IllegalArgumentException e) {
                terminal.note("No node answers at " + url + ".");
                if (e.getCause() instanceof NoAnswerException lost) {
                    lost.advice().ifPresent(terminal::note);
                }
            }
        }
        return nodes;
    }

    /** The nodes that answer, at least one. They belong to a quorum network. */
    public List<Reached> reach() {
        List<Reached> nodes = answering();
        if (nodes.isEmpty()) {
            throw new CommandFailure(
                    ExitStatus.UNAVAILABLE,
                    "no-answer",
                    isLocal() ? "`./rensa up` starts what is down." : "Check --node-url.");
        }
        if (!nodes.getFirst().status().has("role")) {
            throw new CommandFailure(
                    ExitStatus.REFUSED,
                    "no-quorum",
                    "This network mines, so it has no validators, ledger clock or joint accounts. Start a new one with"
                            + " `./rensa reset` and `./rensa up`.");
        }
        return nodes;
    }

    /** How many nodes the command is meant for, whether they answer or not. */
    public int namedCount() {
        return addresses().size();
    }

    /** Those of the nodes that vote, at least one. */
    public static List<Reached> validators(List<Reached> nodes) {
        List<Reached> validators = nodes.stream().filter(Reached::isValidator).toList();
        if (validators.isEmpty()) {
            throw CommandFailure.usage("Only a validator can do this, and none was reached. Name one with --node-url.");
        }
        return validators;
    }

    /** Waits for the effect of a call. Takes a phrase such as {@code the new rules}. */
    public void await(String what, BooleanSupplier hasHappened) {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        try (var _ = terminal.progress("Waiting for " + what)) {
            while (!hasHappened.getAsBoolean()) {
                if (System.nanoTime() - deadline > 0) {
                    throw new CommandFailure(
                            ExitStatus.OPEN,
                            "not-final",
                            "The call was accepted, but the network still waits for " + what + ". "
                                    + terminal.command("validators") + " shows why.");
                }
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        } catch (CommandFailure failure) {
            // That status would say that nothing has changed.
            throw failure.status() == ExitStatus.UNAVAILABLE
                    ? new CommandFailure(ExitStatus.OPEN, "no-answer", "The call was accepted. " + failure.getMessage())
                    : failure;
        }
    }

    private List<String> addresses() {
        if (!isLocal()) {
            return urls.isEmpty()
                    ? List.of(terminal.variable("RENSA_NODE_URL").orElseThrow().split(","))
                    : urls;
        }
        if (terminal.variable("RENSA_WALLET_URL").isPresent()) {
            throw CommandFailure.usage(
                    "RENSA_WALLET_URL may belong to another network than this machine's. Name its node with --node-url.");
        }
        return ThisMachine.network(terminal)
                .orElseThrow(() -> ThisMachine.missing(terminal, "--node-url or RENSA_NODE_URL"))
                .nodes()
                .stream()
                .map(URI::toString)
                .toList();
    }

    private NodeClient connect(String url) {
        Map<String, String> headers = terminal.variable("RENSA_ADMIN_KEY")
                .or(() -> ThisMachine.nodeKey(url, terminal))
                .map(key -> Map.of("X-Rensa-Admin-Key", HeaderKey.of(key)))
                .orElse(Map.of());
        try {
            return new NodeClient(url, new JsonClient(url, terminal::variable, ANSWER_TIME, headers));
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage(
                    "A node's URL must look like http://127.0.0.1:8081, without a password or parameters.");
        }
    }
}
