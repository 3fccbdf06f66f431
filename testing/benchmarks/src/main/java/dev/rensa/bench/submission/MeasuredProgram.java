package dev.rensa.bench.submission;

import dev.rensa.bench.load.PostRequests;
import java.time.Duration;

/** A program that accepts signed transfers as single requests. It mines a block per second, or is four validators. */
public interface MeasuredProgram extends AutoCloseable {

    /** Far more than connections, so that a transfer rarely overtakes the previous one of its sender. */
    int SENDERS = 1_000;

    /** Its name in the report. */
    String name();

    /** Its version, as the running program reports it. */
    String version();

    /** Signs the next transfers. The program is ready for them afterwards. */
    PostRequests prepare(int transfers);

    /** Mines a block now. Validators make their blocks without being asked. */
    default void mine() {}

    /** Transfers in its mempool. */
    long waiting();

    /** How many of the prepared transfers are in blocks, those of earlier rounds included. May read blocks. */
    long confirmed();

    /** CPU time of all its processes since the start. */
    Duration cpuTime();

    @Override
    void close();
}
