package dev.rensa.wallet.transfer.writer;

import java.io.IOException;

/** Work on the stored data, such as a restore, during which no transfer changes. */
@FunctionalInterface
public interface ExclusiveWork<T> {
    T run() throws IOException;
}
