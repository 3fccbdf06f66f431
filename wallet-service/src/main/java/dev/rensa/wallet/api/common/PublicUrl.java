package dev.rensa.wallet.api.common;

import jakarta.inject.Singleton;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jspecify.annotations.Nullable;

/** The address at which tablets and phones reach this wallet. It can differ from the one that an administrator uses. */
@Singleton
public final class PublicUrl {

    private final Optional<String> base;

    PublicUrl(@ConfigProperty(name = "rensa.wallet.public-url") Optional<String> url) {
        this.base = url.map(text -> text.endsWith("/") ? text : text + "/");
    }

    /** The whole address of a relative path; null without the setting. */
    public @Nullable String of(String path) {
        return base.map(text -> text + path).orElse(null);
    }
}
