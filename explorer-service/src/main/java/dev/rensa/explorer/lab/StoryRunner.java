package dev.rensa.explorer.lab;

import dev.rensa.explorer.observe.NodeDirectory;
import dev.rensa.protocol.genesis.Genesis;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Holds the current story. Only one runs at a time. Thread-safe. */
public final class StoryRunner {

    private final LabCommands orders;
    private final NodeDirectory directory;
    private final ExecutorService executor;
    private final LongSupplier nanoClock;
    private @Nullable DoubleSpendStory story;

    /**
     * Creates a runner without a story.
     *
     * @param executor runs each step; each needs its own (virtual) thread
     * @param nanoClock measures how long a next step is waited for
     */
    public StoryRunner(LabCommands orders, NodeDirectory directory, ExecutorService executor, LongSupplier nanoClock) {
        this.orders = orders;
        this.directory = directory;
        this.executor = executor;
        this.nanoClock = nanoClock;
    }

    /** The last story; empty before the first. */
    public synchronized Optional<StoryView> view() {
        return Optional.ofNullable(story).map(DoubleSpendStory::view);
    }

    /** Begins a story; nothing happens before its first step. False if another one is not over. */
    public synchronized boolean begin(StoryPlan plan, Genesis genesis) {
        if (story != null && !story.isOver()) {
            return false;
        }
        story = new DoubleSpendStory(plan, orders, directory, new StoryAccounts(genesis), nanoClock);
        return true;
    }

    /** Runs the next step asynchronously. False if there is no story, a step is running, or none is left. */
    public synchronized boolean next() {
        DoubleSpendStory present = story;
        if (present == null || !present.claim()) {
            return false;
        }
        executor.execute(present::run);
        return true;
    }

    /**
     * Ends the story for its reader. Once both sides have mined it is too late to cancel: restoring the links is the last
     * step, so that step runs and reports the outcome.
     */
    public void cancel() {
        withStory(present -> {
            if (!present.isAtLastStep()) {
                present.end();
            } else if (present.claim()) {
                executor.execute(present::run);
            }
        });
    }

    /** Ends the story, heals the links and resumes the miners. Harmless if there is none. */
    public void end() {
        withStory(DoubleSpendStory::end);
    }

    /** Ends it if its next step is overdue. Call this every few seconds. */
    public void endIfAbandoned() {
        withStory(DoubleSpendStory::endIfAbandoned);
    }

    private void withStory(Consumer<DoubleSpendStory> order) {
        DoubleSpendStory present;
        synchronized (this) {
            present = story;
        }
        if (present != null) {
            order.accept(present);
        }
    }
}
