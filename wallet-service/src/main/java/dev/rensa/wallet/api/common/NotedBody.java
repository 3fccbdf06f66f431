package dev.rensa.wallet.api.common;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The body of a request that can have the client's own data. */
public interface NotedBody {
    @Nullable
    String reference();

    @Nullable
    Map<String, @Nullable String> metadata();
}
