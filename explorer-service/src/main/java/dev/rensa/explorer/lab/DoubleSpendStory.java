package dev.rensa.explorer.lab;

import dev.rensa.explorer.lab.StoryView.Facts;
import dev.rensa.explorer.observe.NodeDirectory;
import dev.rensa.explorer.observe.NodeView;
import dev.rensa.service.node.NodeRefusalException;
import dev.rensa.service.node.NodeUnavailableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * A payment that is confirmed and then gone, step by step: a block is mined for the attacker, whose coins it pays; the
 * network is split; on one side the attacker pays a merchant, on the other the same coins, with the same nonce, to
 * another account; both sides mine; the network is healed, and the side with more work decides.
 *
 * <p>While it runs, the nodes' miners are paused, so that the blocks are those of the story. However it ends, the
 * network is restored, even if nobody takes its next step. It is guarded by its own lock; a step runs on one thread
 * without it.
 */
final class DoubleSpendStory {

    enum Step {
        FUND,
        SPLIT,
        PAY,
        MINE,
        HEAL;

        String text() {
            return name().toLowerCase(Locale.ROOT);
        }

        private Step next() {
            return switch (this) {
                case FUND -> SPLIT;
                case SPLIT -> PAY;
                case PAY -> MINE;
                case MINE -> HEAL;
                case HEAL -> throw new IllegalStateException("healing is the last step");
            };
        }
    }

    private enum State {
        READY,
        RUNNING,
        DONE,
        FAILED,
        ENDED;

        String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** What a step led to: facts, or why it failed. */
    private record Outcome(Facts facts, @Nullable String problem) {}

    /** Timeout for the next step. Commands to nodes last longer, so they also cover that step. */
    static final Duration IDLE_TIMEOUT =
            StoryControls.COMMAND_DURATION.dividedBy(3).multipliedBy(2);

    private static final String MISTAKE = "An internal error occurred. The explorer's log has the details.";

    private static final Logger LOG = Logger.getLogger(DoubleSpendStory.class);

    private final StoryPlan plan;
    private final StoryAccounts accounts;
    private final StoryControls stage;
    private final StorySteps steps;
    private final LongSupplier nanoClock;

    private State state = State.READY;
    private Step step = Step.FUND;
    private Facts facts = Facts.NONE;
    private @Nullable String problem;

    /** When its last step was done. */
    private long touchedNanos;

    /** Number of threads that run a step or end the story. They may still change the network. */
    private int working;

    DoubleSpendStory(
            StoryPlan plan,
            LabCommands orders,
            NodeDirectory directory,
            StoryAccounts accounts,
            LongSupplier nanoClock) {
        this.plan = plan;
        this.accounts = accounts;
        this.stage = new StoryControls(plan, orders, directory);
        this.steps = new StorySteps(plan, orders, stage, accounts, this::wasEnded);
        this.nanoClock = nanoClock;
        this.touchedNanos = nanoClock.getAsLong();
    }

    synchronized StoryView view() {
        List<String> done = new ArrayList<>();
        for (Step each : Step.values()) {
            if (state == State.DONE || each.compareTo(step) < 0) {
                done.add(each.text());
            }
        }
        return new StoryView(
                state.text(),
                state == State.DONE || state == State.ENDED ? null : step.text(),
                done,
                names(plan.honest()),
                names(plan.attackers()),
                plan.confirmations(),
                plan.attackerBlocks(),
                plan.share().share(),
                plan.share().basis(),
                Odds.nakamoto(plan.share().share(), plan.confirmations()),
                Odds.rosenfeld(plan.share().share(), plan.confirmations()),
                facts,
                problem);
    }

    private static List<String> names(List<NodeView> nodes) {
        return nodes.stream().map(NodeView::name).toList();
    }

    /** Whether the story has ended and no work is in progress. */
    synchronized boolean isOver() {
        return working == 0 && state != State.READY && state != State.RUNNING;
    }

    /** Whether both sides have mined, so that restoring the links decides the outcome. */
    synchronized boolean isAtLastStep() {
        return step == Step.HEAL && (state == State.READY || state == State.RUNNING);
    }

    /** Claims the next step for the caller, who must {@link #run} it; false if one runs or none is left. */
    synchronized boolean claim() {
        if (state != State.READY) {
            return false;
        }
        state = State.RUNNING;
        working++;
        return true;
    }

    /** Takes the step that was claimed. */
    void run() {
        Step taken = current();
        Outcome outcome = take(taken, known());
        // Also undo what a step did after the story was cancelled.
        boolean last = outcome.problem() != null || taken == Step.HEAL || wasEnded();
        String left = last ? clear() : null;
        synchronized (this) {
            working--;
            touchedNanos = nanoClock.getAsLong();
            if (state == State.ENDED) {
                problem = left == null ? problem : left;
                return;
            }
            facts = outcome.facts();
            problem = outcome.problem() == null ? left : outcome.problem();
            if (outcome.problem() != null) {
                state = State.FAILED;
            } else if (taken == Step.HEAL) {
                state = State.DONE;
            } else {
                step = taken.next();
                state = State.READY;
            }
        }
    }

    private Outcome take(Step taken, Facts before) {
        try {
            return new Outcome(steps.take(taken, before), null);
        } catch (StoryFailedException e) {
            return new Outcome(before, String.valueOf(e.getMessage()));
        } catch (NodeUnavailableException e) {
            return new Outcome(before, "A node did not answer: " + e.getMessage());
        } catch (NodeRefusalException e) {
            return new Outcome(before, "A node refused: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Outcome(before, "The explorer is stopping.");
        } catch (RuntimeException e) {
            // Cancelling destroys the story's key, which a running step may still need.
            if (!wasEnded()) {
                LOG.error("Internal error in a step of the double spend", e);
            }
            return new Outcome(before, MISTAKE);
        }
    }

    /** Cancels the story, restores the links and resumes the miners. A running step undoes its own later changes. */
    void end() {
        end(() -> true, null);
    }

    /** Cancels the story if the wait for its next step has timed out. */
    void endIfAbandoned() {
        end(
                this::isAbandoned,
                "Nobody took the next step within " + IDLE_TIMEOUT.toMinutes()
                        + " minutes, so the story was ended: links are restored and miners resume.");
    }

    private synchronized boolean isAbandoned() {
        return state == State.READY && nanoClock.getAsLong() - touchedNanos >= IDLE_TIMEOUT.toNanos();
    }

    private void end(BooleanSupplier condition, @Nullable String why) {
        synchronized (this) {
            if ((state != State.READY && state != State.RUNNING) || !condition.getAsBoolean()) {
                return;
            }
            state = State.ENDED;
            problem = why;
            working++;
        }
        String left = clear();
        synchronized (this) {
            working--;
            problem = left == null ? problem : left;
        }
    }

    /** Returns a message about what could not be restored, or null. */
    private @Nullable String clear() {
        try {
            String left = stage.clear();
            if (left != null) {
                LOG.warnf("The network is not fully restored after the double spend: %s", left);
            }
            return left;
        } catch (RuntimeException e) {
            LOG.error("Could not restore the network after the double spend", e);
            return MISTAKE;
        } finally {
            accounts.close();
        }
    }

    private synchronized boolean wasEnded() {
        return state == State.ENDED;
    }

    private synchronized Step current() {
        return step;
    }

    private synchronized Facts known() {
        return facts;
    }
}
