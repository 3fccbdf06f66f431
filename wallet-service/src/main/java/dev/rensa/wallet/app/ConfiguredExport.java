package dev.rensa.wallet.app;

import dev.rensa.wallet.access.KeyExport;
import dev.rensa.wallet.node.Network;
import java.util.Optional;
import java.util.function.Supplier;

/** {@code rensa.wallet.access.key-export}. Without a value, only a test network gives out backups. */
record ConfiguredExport(Optional<Boolean> setting, Supplier<Optional<Network>> network) implements KeyExport {

    @Override
    public boolean isAllowed() {
        return setting.orElse(true);
    }

    @Override
    public boolean allowsBackups() {
        return setting.orElseGet(
                () -> network.get().filter(Network::development).isPresent());
    }
}
