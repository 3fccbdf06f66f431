package dev.rensa.wallet.app;

import dev.rensa.service.node.NameMemory;
import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.annotations.QuarkusMain;
import java.util.List;
import java.util.Locale;

/** Starts the service, or runs a command instead. */
@QuarkusMain
public final class WalletMain {

    private static final int NAMES_SECONDS = 2;

    private WalletMain() {}

    public static void main(String... arguments) {
        Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
        NameMemory.limit(NAMES_SECONDS, NAMES_SECONDS);
        if (arguments.length > 0) {
            CommandStart.run(List.of(arguments));
        } else {
            Quarkus.run();
        }
    }
}
