package dev.rensa.cli.terminal;

/** How a command ended. Scripts rely on these numbers, which docs/build/cli.md lists. */
public enum ExitStatus {
    DONE(0, "done"),
    REFUSED(1, "refused, or ended unpaid"),
    USAGE(2, "a wrong argument, name or file"),
    UNAVAILABLE(3, "no usable answer; the command changed nothing"),
    OPEN(4, "it may still be carried out; repeat it with the same --idempotency-key"),
    APPROVAL(5, "it waits for a second person"),
    PARTIAL(6, "only a part was carried out"),
    OUTPUT_LOST(7, "done, but the output could not be written"),
    /** Like EX_SOFTWARE of sysexits.h. */
    INTERNAL(70, "a fault of this program");

    private final int number;
    private final String meaning;

    ExitStatus(int number, String meaning) {
        this.number = number;
        this.meaning = meaning;
    }

    public int number() {
        return number;
    }

    public String meaning() {
        return meaning;
    }
}
