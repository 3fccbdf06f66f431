package dev.rensa.node.peer.message;

/**
 * The work that an unsolicited frame causes. One unit is about 25 microseconds, the time to look up 256 short ids.
 *
 * @param units for the frame itself
 * @param bytesPerUnit bytes of payload that cost one unit more
 */
public record WorkCost(int units, int bytesPerUnit) {

    /** The cost of a response. This node's own requests already limit responses. */
    static final WorkCost NONE = flat(0);

    /** The cost of a message that causes no reading from disk. */
    static final WorkCost USUAL = byLength(1);

    /** The same for a payload of any length. */
    static WorkCost flat(int units) {
        return new WorkCost(units, Integer.MAX_VALUE);
    }

    /** One unit more for each 2 KiB. */
    static WorkCost byLength(int units) {
        return new WorkCost(units, 2_048);
    }

    /** Units for a payload of so many bytes. */
    public int of(int length) {
        return units + length / bytesPerUnit;
    }
}
