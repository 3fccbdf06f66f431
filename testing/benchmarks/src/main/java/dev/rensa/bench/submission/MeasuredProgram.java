package dev.rensa.bench.submission;

import dev.rensa.bench.load.PostRequests;
import java.time.Duration;

/** Four validators, of which the first accepts signed transfers as single requests. */
public interface MeasuredProgram extends AutoCloseable {

    /** Far more than connections, so that a transfer rarely overtakes the previous one of its sender. */
    int SENDERS = 1_000;

    /** Its name in the report. */
    String name();

    /** Signs the next transfers. The program is ready for them afterwards. */
    PostRequests prepare(int transfers);

    /** Transfers in its mempool. */
    long waiting();

    /** How many of the prepared transfers are in blocks, those of earlier rounds included. May read blocks. */
    long confirmed();

    /** CPU time of all its processes since the start. */
    Duration cpuTime();

    @Override
    void close();
}
