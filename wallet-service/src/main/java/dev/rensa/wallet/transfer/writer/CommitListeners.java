package dev.rensa.wallet.transfer.writer;

import dev.rensa.wallet.transfer.Transition;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** Tells the parts of this process that steps or blocks have become durable. Thread-safe. */
public final class CommitListeners {

    private final List<Consumer<List<Transition>>> listeners = new CopyOnWriteArrayList<>();

    /** The listener runs on the writer thread. It must neither block nor throw. */
    public void add(Consumer<List<Transition>> listener) {
        listeners.add(listener);
    }

    void committed(List<Transition> steps) {
        listeners.forEach(listener -> listener.accept(steps));
    }
}
