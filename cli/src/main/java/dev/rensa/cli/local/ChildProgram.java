package dev.rensa.cli.local;

import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.ExitStatus;
import java.io.IOException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A program that does a part of a command, and ends with it. */
public final class ChildProgram {

    private ChildProgram() {}

    /** Runs it to its end, and returns its status. If a signal ends this command, the clean-up follows that end. */
    public static int run(ProcessBuilder builder, Runnable cleanUp) throws IOException {
        return run(builder, cleanUp, _ -> {});
    }

    /** The same for a caller that writes the program's input or reads its output meanwhile. */
    static int run(ProcessBuilder builder, Runnable cleanUp, Consumer<Process> attend) throws IOException {
        Process child = builder.start();
        Thread atSignal = new Thread(() -> {
            child.destroy();
            SystemProcesses.awaitEnd(child.toHandle());
            cleanUp.run();
        });
        Runtime.getRuntime().addShutdownHook(atSignal);
        attend.accept(child);
        int status = child.onExit().join().exitValue();
        try {
            Runtime.getRuntime().removeShutdownHook(atSignal);
        } catch (IllegalStateException _) {
            // The JVM is ending. The command must neither go on nor report the child's end as a failure.
            while (true) {
                LockSupport.park();
            }
        }
        return status;
    }

    /** Ends the command with the status of a child that has failed, and has said why. */
    public static void requireDone(int status, String code) {
        if (status != 0) {
            throw Stream.of(ExitStatus.values())
                    .filter(known -> known.number() == status)
                    .findFirst()
                    .map(known -> CommandFailure.explained(known, code))
                    .orElseGet(() -> CommandFailure.refused(code, "The command has ended with status " + status + "."));
        }
    }
}
