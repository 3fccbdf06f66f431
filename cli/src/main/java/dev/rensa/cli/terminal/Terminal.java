package dev.rensa.cli.terminal;

import dev.rensa.client.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The streams and the environment of one run, and the options that every command has. */
public final class Terminal {

    /** The problem code for output that could not be written. */
    public static final String OUTPUT_LOST = "output-lost";

    /** Enough to tell what a command has done. */
    private static final int KEPT_SENTENCES = 5;

    private final InputStream in;
    private final PrintStream out;
    private final PrintStream err;
    private final Map<String, String> environment;
    private final boolean watched;
    private final Deque<String> lastSentences = new ArrayDeque<>();
    private volatile @Nullable ProgressLine progress;

    @Option(names = "--json", description = "write the result as one line of JSON")
    boolean json;

    @Option(names = "--yes", hidden = true)
    boolean yes;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "show this text")
    boolean help;

    /** Progress is redrawn in one line only if a person has {@code watched} the streams. */
    public Terminal(
            InputStream in, PrintStream out, PrintStream err, Map<String, String> environment, boolean watched) {
        this.in = in;
        this.out = out;
        this.err = err;
        this.environment = Map.copyOf(environment);
        this.watched = watched;
    }

    public InputStream in() {
        return in;
    }

    /** Standard output, without any escaping. Each line is passed on at once. */
    public PrintStream out() {
        return new PrintStream(out, true, StandardCharsets.UTF_8);
    }

    /** An environment variable, unless it is empty. */
    public Optional<String> variable(String name) {
        return Optional.ofNullable(environment.get(name)).filter(value -> !value.isBlank());
    }

    public Map<String, String> environment() {
        return environment;
    }

    /** The path of {@code ./rensa}, if that has started this run. */
    public Optional<Path> script() {
        return variable("RENSA_SCRIPT").map(Path::of);
    }

    /** What the user types to run this program. */
    public String program() {
        return script().isPresent() ? "./rensa" : "rensa";
    }

    /** A command for a hint, such as {@code `./rensa wallet list`}. */
    public String command(String arguments) {
        return "`" + program() + " " + arguments + "`";
    }

    /** Whether a person sees the output in a terminal. */
    public boolean isWatched() {
        return watched;
    }

    public boolean wantsJson() {
        return json;
    }

    /** For errors that end a run before its options are read. */
    public void expectJson() {
        json = true;
    }

    /** A line of the result for people. */
    public void say(String line) {
        lastSentences.addLast(line);
        if (lastSentences.size() > KEPT_SENTENCES) {
            lastSentences.removeFirst();
        }
        print(line);
    }

    /** The same for a line that no message about lost output may repeat. */
    public void saySecret(String line) {
        print(line);
    }

    /** Says a line and passes it on at once, because the command goes on for a while. */
    public void announce(String line) {
        say(line);
        out.flush();
    }

    private void print(String line) {
        if (!json) {
            writeLine(out, line);
        }
    }

    public void say(TextTable table) {
        table.lines().forEach(this::print);
    }

    /** The result for programs. */
    public void result(JsonObject result) {
        if (json) {
            writeLine(out, result.toJson());
        }
    }

    /** A line that is no part of the result. */
    public void note(String line) {
        out.flush();
        writeLine(err, line);
    }

    /** Ends the command unless the answer is yes. The end of the input counts as no. */
    public void confirm(String question) {
        confirm(question, "Nothing was done.");
    }

    /** The same with the sentence that follows a no. */
    public void confirm(String question, String afterNo) {
        if (yes) {
            return;
        }
        if (hasLostOutput()) {
            throw new CommandFailure(
                    ExitStatus.USAGE, OUTPUT_LOST, "Nothing was done, because standard output cannot be written.");
        }
        err.print(Display.harmless(question) + " [y/N] ");
        err.flush();
        String answer = readLine();
        if (answer == null || !watched) {
            err.println();
        }
        if (answer == null || !Set.of("y", "yes").contains(answer.strip().toLowerCase(Locale.ROOT))) {
            throw new CommandFailure(ExitStatus.REFUSED, "not-confirmed", afterNo + " Answer y, or add --yes.");
        }
    }

    /** Shows what is going on until it is closed. */
    public ProgressLine progress(String text) {
        out.flush();
        ProgressLine.Style unwatched = json ? ProgressLine.Style.HIDDEN : ProgressLine.Style.APPENDED;
        ProgressLine line =
                new ProgressLine(err, watched ? ProgressLine.Style.REDRAWN : unwatched, text, InstantSource.system());
        progress = line;
        line.start();
        return line;
    }

    private void writeLine(PrintStream stream, String line) {
        Runnable output = () -> stream.println(Display.harmless(line));
        Optional.ofNullable(progress).ifPresentOrElse(shown -> shown.makeRoomFor(output), output);
    }

    public void report(CommandFailure failure) {
        Optional.ofNullable(failure.getMessage())
                .filter(text -> !text.isEmpty())
                .ifPresent(this::note);
        failure.details().forEach(this::note);
        result(failure.done().with("error", failure.json()));
        out.flush();
    }

    /** Passes the output on, and tells whether a part of it could not be written. */
    public boolean hasLostOutput() {
        return out.checkError();
    }

    /** Ends a command that has done its work with a failure if its output was lost. The message says what was done. */
    public void requireWritten() {
        if (hasLostOutput()) {
            throw new CommandFailure(
                            ExitStatus.OUTPUT_LOST,
                            OUTPUT_LOST,
                            "The command was carried out, but its output could not be written. The disk may be full,"
                                    + " or the reader of a pipe has ended. Repeat the command only if it changes nothing.")
                    .listing(lastSentences.stream().map(line -> "  " + line).toList());
        }
    }

    /** Shows where a fault of this program happened, if RENSA_DEBUG is set. */
    public void trace(Throwable fault) {
        variable("RENSA_DEBUG").ifPresent(_ -> fault.printStackTrace(err));
    }

    private @Nullable String readLine() {
        try {
            return new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8)).readLine();
        } catch (IOException e) {
            return null;
        }
    }
}
