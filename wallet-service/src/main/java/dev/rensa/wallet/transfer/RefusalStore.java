package dev.rensa.wallet.transfer;

/** Remembers refusals, so that no earlier {@link Attempt} is accepted after one. Safe for several replicas. */
public interface RefusalStore {

    /**
     * Notes the refusal of an attempt. Each earlier attempt of its request has then either committed, or never will.
     *
     * @return false if another attempt is being committed, so that nothing was noted
     */
    boolean note(Attempt refused);
}
