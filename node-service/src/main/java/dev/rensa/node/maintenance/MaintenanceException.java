package dev.rensa.node.maintenance;

/** A maintenance command failed. The message is shown to the operator. */
public final class MaintenanceException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public MaintenanceException(String sentence) {
        super(sentence);
    }
}
