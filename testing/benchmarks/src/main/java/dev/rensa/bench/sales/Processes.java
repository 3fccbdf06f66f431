package dev.rensa.bench.sales;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Some processes that this benchmark has started. */
record Processes(List<Long> ids) {

    /** Linux counts 100 ticks per second. */
    private static final int MILLIS_PER_TICK = 10;

    /** Linux keeps 15 characters of "C2 CompilerThread0". */
    private static final String COMPILER = " CompilerThre";

    /** Fields of proc_pid_stat(5). */
    private static final int OWN_TIME = 14;

    private static final int TIME_OF_ENDED_CHILDREN = 16;

    /** CPU time since the start. On Linux it leaves out the JIT compilers, whose work ends when a JVM is warm. */
    double cpuMillis() {
        return ids.stream()
                .flatMap(id -> ProcessHandle.of(id).stream())
                .mapToLong(process ->
                        process.info().totalCpuDuration().orElse(Duration.ZERO).toMillis()
                                + endedChildrenMillis(process.pid())
                                - compilerMillis(process.pid()))
                .sum();
    }

    /** CPU time of the JIT compilers since the start; 0 on systems other than Linux. */
    double compilersMillis() {
        return ids.stream().mapToLong(Processes::compilerMillis).sum();
    }

    /** Bytes of their calls to write, also to sockets; 0 on systems other than Linux. */
    double writtenBytes() {
        return inputOutput("wchar:");
    }

    /** Their calls to write, also to sockets; 0 on systems other than Linux. */
    double writeCalls() {
        return inputOutput("syscw:");
    }

    /** How often each running thread has gone to sleep, by its id, without the JIT compilers. It needs Linux. */
    Map<Long, Long> wakeUpsByThread() {
        return ids.stream()
                .flatMap(id -> threads(id).stream())
                .filter(thread -> !read(thread.resolve("stat")).contains(COMPILER))
                .collect(Collectors.toMap(
                        thread -> Long.valueOf(String.valueOf(thread.getFileName())),
                        thread -> number(thread.resolve("status"), "voluntary_ctxt_switches:")));
    }

    /** Sends a signal such as {@code STOP}. A process that has just ended is no error. */
    void signal(String name) {
        List<String> command = Stream.concat(
                        Stream.of("sh", "-c", "kill -" + name + " \"$@\"", "sh"),
                        ids.stream().map(String::valueOf))
                .toList();
        try {
            new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .onExit()
                    .join();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private double inputOutput(String name) {
        return ids.stream()
                .mapToLong(id -> number(Path.of("/proc/" + id + "/io"), name))
                .sum();
    }

    /** The number in the line that begins with this name; 0 without such a line. */
    private static long number(Path file, String name) {
        return read(file)
                .lines()
                .filter(line -> line.startsWith(name))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .sum();
    }

    private static long compilerMillis(long id) {
        return threads(id).stream()
                .map(thread -> read(thread.resolve("stat")))
                .filter(stat -> stat.contains(COMPILER))
                .mapToLong(stat -> millis(stat, OWN_TIME))
                .sum();
    }

    private static List<Path> threads(long id) {
        try (Stream<Path> threads = Files.list(Path.of("/proc/" + id + "/task"))) {
            return threads.toList();
        } catch (IOException endedOrNotLinux) {
            return List.of();
        }
    }

    /** PostgreSQL has one process for each connection, and a pool closes connections. */
    private static long endedChildrenMillis(long id) {
        String stat = read(Path.of("/proc/" + id + "/stat"));
        return stat.isEmpty() ? 0 : millis(stat, TIME_OF_ENDED_CHILDREN);
    }

    /** The user time in this field, and the system time in the next. Field 2 is the name, which may contain spaces. */
    private static long millis(String stat, int field) {
        String[] fromThird = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return (Long.parseLong(fromThird[field - 3]) + Long.parseLong(fromThird[field - 2])) * MILLIS_PER_TICK;
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException endedOrNotLinux) {
            return "";
        }
    }
}
