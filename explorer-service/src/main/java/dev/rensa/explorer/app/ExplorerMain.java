package dev.rensa.explorer.app;

import dev.rensa.service.node.NameMemory;
import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.annotations.QuarkusMain;
import java.util.Locale;

/** Starts the service. */
@QuarkusMain
public final class ExplorerMain {

    private static final int NAMES_SECONDS = 2;

    private ExplorerMain() {}

    public static void main(String... arguments) {
        Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
        NameMemory.limit(NAMES_SECONDS, NAMES_SECONDS);
        Quarkus.run(arguments);
    }
}
