package dev.rensa.protocol.api.standstill;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * Why a node gets no final block, and what ends that.
 *
 * @param code for programs, such as {@code first-start}; docs/operate/standstills.md lists all
 * @param message what is wrong and what to do, as readable text
 * @param command the arguments of {@code rensa} that end it; absent if the step is outside Rensa
 * @param confirmation what an operator can confirm; absent if no confirmation helps
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record StandstillView(
        String code,
        String message,
        @Nullable String command,
        @Nullable ConfirmationView confirmation) {

    public static final String RESUME = "validators resume";
    public static final String RESTORE = "restore FOLDER";

    /** Puts causes before symptoms. An unknown code counts as a cause. */
    public static final Comparator<StandstillView> CAUSES_FIRST =
            Comparator.comparing(view -> StandstillCode.find(view.code()).orElse(StandstillCode.NODE_TOO_OLD));

    /**
     * A question to the operator.
     *
     * @param situation the parameter of {@code POST /validators/resume} that confirms exactly this question
     * @param risk what a wrong confirmation does, as readable text
     * @param disputed whether another validator claims to be ahead of this one
     */
    public record ConfirmationView(String situation, String risk, boolean disputed) {}

    /** A standstill whose message names the step. */
    public static StandstillView of(StandstillCode code, String message) {
        return new StandstillView(code.code(), message, null, null);
    }

    public boolean hasCode(StandstillCode expected) {
        return expected.code().equals(code);
    }

    /** The command, if this program knows it. A malicious node must not choose what an operator pastes. */
    public @Nullable String knownCommand() {
        return RESUME.equals(command) || RESTORE.equals(command) ? command : null;
    }

    /** The message and the command as one text. */
    public String text() {
        return command == null ? message : message + " Command: rensa " + command;
    }

    /** For services that pass it on. Only the node itself takes a confirmation. */
    public StandstillView withoutConfirmation() {
        return new StandstillView(code, message, command, null);
    }
}
