package dev.rensa.wallet.transfer;

import java.time.Duration;
import java.util.List;

/** Remembers refusals, so that no earlier {@link Attempt} is accepted after one. Safe for several replicas. */
public interface RefusalStore {

    /**
     * Notes the refusal of an {@link Attempt#request}. Each earlier attempt has then committed, or never will.
     *
     * @return false if another attempt is being committed, so that nothing was noted
     */
    boolean note(long request);

    /**
     * Ends all attempts of a request, also later ones. One that has committed before stays accepted.
     *
     * @return false if an attempt is being committed, so that nothing was stored
     */
    boolean close(long request);

    boolean isClosed(long request);

    /** Whether one of these requests was refused within this time, which is at most a week. */
    boolean hasNotedAny(List<Long> requests, Duration within);
}
