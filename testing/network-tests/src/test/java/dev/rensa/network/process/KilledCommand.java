package dev.rensa.network.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.ReferenceType;
import com.sun.jdi.VMDisconnectedException;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.connect.ListeningConnector;
import com.sun.jdi.event.BreakpointEvent;
import com.sun.jdi.event.ClassPrepareEvent;
import com.sun.jdi.event.Event;
import com.sun.jdi.event.EventSet;
import com.sun.jdi.request.ClassPrepareRequest;
import dev.rensa.network.cluster.RensaScript;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Kills a command of {@code ./rensa} with SIGKILL at an exact step. A debugger stops it there, so it needs no hook. */
final class KilledCommand {

    /** A step is a call that waits for a program that has just started, or that replaces, moves or deletes a file. */
    private static final Map<String, List<String>> STEPS = Map.of(
            "java.lang.ProcessImpl",
            List.of("onExit"),
            "dev.rensa.cli.local.DurableFiles",
            List.of("delete"),
            "dev.rensa.host.AtomicFile",
            List.of("move"),
            "dev.rensa.cli.local.ChainSwap",
            List.of("discardStages"));

    private KilledCommand() {}

    /**
     * Runs the command.
     *
     * @param step counts from 1
     * @return false if the command has fewer steps, and has succeeded
     */
    static boolean runUntil(int step, RensaScript rensa, String... arguments) throws Exception {
        ListeningConnector debugger = Bootstrap.virtualMachineManager().listeningConnectors().stream()
                .filter(connector -> connector.transport().name().equals("dt_socket"))
                .findFirst()
                .orElseThrow();
        Map<String, Connector.Argument> options = debugger.defaultArguments();
        options.get("localAddress").setValue("127.0.0.1");
        options.get("timeout").setValue("120000");
        String agent = "-agentlib:jdwp=transport=dt_socket,address=" + debugger.startListening(options);
        try {
            var run = CompletableFuture.supplyAsync(
                    () -> rensa.with("RENSA_CLI_JAVA_OPTIONS", agent).run(arguments), Thread::startVirtualThread);
            boolean isReached = advance(debugger.accept(options), step);
            if (isReached) {
                ProcessHandle.current()
                        .children()
                        .filter(child -> child.info().commandLine().orElse("").contains(agent))
                        .forEach(ProcessHandle::destroyForcibly);
            }
            assertThat(run.join().exitCode()).as(run.join().output()).isEqualTo(isReached ? 128 + 9 : 0);
            return isReached;
        } finally {
            debugger.stopListening(options);
        }
    }

    private static boolean advance(VirtualMachine command, int step) throws InterruptedException {
        for (String type : STEPS.keySet()) {
            ClassPrepareRequest loading = command.eventRequestManager().createClassPrepareRequest();
            loading.addClassFilter(type);
            loading.enable();
        }
        int reached = 0;
        try {
            while (true) {
                EventSet events = command.eventQueue().remove();
                for (Event event : events) {
                    if (event instanceof ClassPrepareEvent loaded) {
                        stopAtSteps(loaded.referenceType());
                    } else if (event instanceof BreakpointEvent && ++reached == step) {
                        return true;
                    }
                }
                events.resume();
            }
        } catch (VMDisconnectedException _) {
            return false;
        }
    }

    private static void stopAtSteps(ReferenceType type) {
        for (String method : STEPS.get(type.name())) {
            type.virtualMachine()
                    .eventRequestManager()
                    .createBreakpointRequest(
                            type.methodsByName(method).getFirst().location())
                    .enable();
        }
    }
}
