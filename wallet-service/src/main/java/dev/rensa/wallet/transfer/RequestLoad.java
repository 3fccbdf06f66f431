package dev.rensa.wallet.transfer;

import jakarta.inject.Singleton;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Counts the requests that the wallet works on. Those that only wait for the ledger do not count. A queue of requests
 * shows that the wallet is the limit, on any machine. Thread-safe.
 */
@Singleton
public final class RequestLoad {

    /** Two batches of the transfer writer. More requests would only queue. */
    public static final int MAX_REQUESTS = 1_024;

    /** So many requests keep the writer and the cores busy. */
    public static final int CROWD = 16;

    private final AtomicInteger requests = new AtomicInteger();

    /** Counts a request, unless the wallet has too many. */
    public boolean tryEnter() {
        int before = requests.getAndUpdate(count -> Math.min(count + 1, MAX_REQUESTS));

        return before < MAX_REQUESTS;
    }

    public void leave() {
        requests.decrementAndGet();
    }

    public int requests() {
        return requests.get();
    }

    /** Whether requests queue at this moment. */
    public boolean isCrowded() {
        return requests() >= CROWD;
    }
}
