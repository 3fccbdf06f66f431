package dev.rensa.node.quorum;

import dev.rensa.node.peer.link.Timers;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Runs a step of the consensus at the first moment when transactions wait and the pause after the last block has passed.
 * The leader then proposes, or the others skip its slot if it is absent. Nobody waits for the next tick. Writer thread
 * only.
 */
public final class Pacemaker {

    private final Timers timers;
    private final LongSupplier millisUntilNewBlock;
    private final BooleanSupplier hasWork;
    private final Runnable step;
    private boolean hadWork;
    private boolean isSet;

    Pacemaker(Timers timers, LongSupplier millisUntilNewBlock, BooleanSupplier hasWork, Runnable step) {
        this.timers = timers;
        this.millisUntilNewBlock = millisUntilNewBlock;
        this.hasWork = hasWork;
        this.step = step;
    }

    /** A transaction is ready for a block. Only the first one causes a step, and never within this call. */
    public void workArrived() {
        if (!hadWork) {
            hadWork = true;
            set(millisUntilNewBlock.getAsLong());
        }
    }

    /** A final or proposed block has come from a peer, so the validator may have something to do. */
    public void blockArrived() {
        timers.after(0, step);
    }

    /** Runs the validator's part of a step, and plans the next. */
    void around(Runnable validatorStep) {
        // The pause can end during the step, or begin again with a final block.
        boolean wasEarly = millisUntilNewBlock.getAsLong() > 0;
        validatorStep.run();
        long waitMillis = millisUntilNewBlock.getAsLong();
        hadWork = hasWork.getAsBoolean();
        if (hadWork && (wasEarly || waitMillis > 0)) {
            set(waitMillis);
        }
    }

    /** The next block only ever gets later, so a timer that is set is never too late. */
    private void set(long delayMillis) {
        if (!isSet) {
            isSet = true;
            timers.after(delayMillis, () -> {
                isSet = false;
                step.run();
            });
        }
    }
}
