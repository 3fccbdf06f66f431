package dev.rensa.node.maintenance;

/** A maintenance command failed. The message is shown to the operator. */
public final class MaintenanceException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ResultCode code;

    public MaintenanceException(String sentence) {
        this(ResultCode.FAILED, sentence);
    }

    public MaintenanceException(ResultCode code, String sentence) {
        super(sentence);
        this.code = code;
    }

    public ResultCode code() {
        return code;
    }
}
