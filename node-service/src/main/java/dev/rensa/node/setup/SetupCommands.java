package dev.rensa.node.setup;

import dev.rensa.protocol.text.Printable;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.TypeConversionException;

/** The commands {@code genesis}, {@code validator-key} and {@code owner-key}. */
public final class SetupCommands {

    private static final Set<String> NAMES = Set.of("genesis", "validator-key", "owner-key");

    private SetupCommands() {}

    /** Whether the arguments begin with one of these commands. */
    public static boolean know(List<String> arguments) {
        return !arguments.isEmpty() && NAMES.contains(arguments.getFirst());
    }

    /**
     * Runs a command; returns the status that the process should end with: 0, 1 for a refusal, 2 for wrong arguments.
     */
    public static int run(List<String> arguments, PrintStream out, PrintStream err) {
        PrintWriter errors = new PrintWriter(err, true, StandardCharsets.UTF_8);
        Object command = switch (arguments.getFirst()) {
            case "genesis" -> new GenesisCommand();
            case "validator-key" -> new ValidatorKeyCommand();
            default -> new OwnerKeyCommand();
        };
        return new CommandLine(command)
                .registerConverter(Long.class, text -> wholeNumber(text, Long::valueOf))
                .registerConverter(long.class, text -> wholeNumber(text, Long::valueOf))
                .registerConverter(Integer.class, text -> wholeNumber(text, Integer::valueOf))
                .registerConverter(int.class, text -> wholeNumber(text, Integer::valueOf))
                .setOut(new PrintWriter(out, true, StandardCharsets.UTF_8))
                .setErr(errors)
                .setExecutionExceptionHandler((failure, _, _) -> {
                    if (failure instanceof SetupException) {
                        errors.println(Printable.line(String.valueOf(failure.getMessage())));
                        return 1;
                    }
                    throw failure;
                })
                .execute(arguments.subList(1, arguments.size()).toArray(String[]::new));
    }

    /** Picocli's own message names a type of Java. */
    private static <T> T wholeNumber(String text, Function<String, T> parser) {
        try {
            return parser.apply(text);
        } catch (NumberFormatException _) {
            throw new TypeConversionException("'" + Printable.line(text) + "' is not a whole number, or is too large");
        }
    }
}
