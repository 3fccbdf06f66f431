package dev.rensa.node.chain;

/** Receives the progress of an audit. */
@FunctionalInterface
public interface AuditProgress {

    /**
     * Reports progress.
     *
     * @param step the items being checked, in the plural: {@code headers}
     * @param done the number of checked items, from 1
     * @param expected the approximate total; 0 if unknown
     */
    void at(String step, long done, long expected);
}
