package dev.rensa.cli.terminal;

import dev.rensa.client.json.JsonObject;
import java.util.List;

/** Ends a command. The message says what was wrong and what to do, in whole sentences. */
public final class CommandFailure extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final ExitStatus status;
    private final String code;
    private transient List<String> details = List.of();
    private transient JsonObject facts = JsonObject.EMPTY;
    private transient JsonObject done = JsonObject.EMPTY;

    /** Takes a problem code for programs, such as {@code unknown-name}. */
    public CommandFailure(ExitStatus status, String code, String message) {
        super(message);
        this.status = status;
        this.code = code;
    }

    public static CommandFailure usage(String message) {
        return new CommandFailure(ExitStatus.USAGE, "usage", message);
    }

    /** Ends a command that has done only a part. The JSON has the fields of its result beside the error. */
    public static CommandFailure partial(JsonObject result, String code, String message) {
        CommandFailure failure = new CommandFailure(ExitStatus.PARTIAL, code, message);
        failure.done = result;
        return failure;
    }

    public static CommandFailure refused(String code, String message) {
        return new CommandFailure(ExitStatus.REFUSED, code, message);
    }

    /** A failure without a message, because another program has written the reason. */
    public static CommandFailure explained(ExitStatus status, String code) {
        return new CommandFailure(status, code, "");
    }

    /** Whether the command line itself has refused an argument. */
    public boolean isUsage() {
        return code.equals("usage");
    }

    /** Adds lines below the message, such as candidates. */
    public CommandFailure listing(List<String> lines) {
        details = List.copyOf(lines);
        return this;
    }

    /** Adds a field to the JSON. */
    public CommandFailure with(String field, Object value) {
        facts = facts.with(field, value);
        return this;
    }

    public ExitStatus status() {
        return status;
    }

    public String code() {
        return code;
    }

    List<String> details() {
        return details;
    }

    JsonObject done() {
        return done;
    }

    JsonObject json() {
        return facts.with("code", code)
                .with("message", getMessage())
                .with("details", details.isEmpty() ? null : details);
    }
}
