package dev.rensa.protocol.api;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The behaviours that the lab can set for a validator. */
public enum ValidatorBehaviour {
    /** It follows the protocol. */
    HONEST,

    /** It neither proposes nor votes. */
    SILENT,

    /** It proposes two blocks at a time, shows them to different validators and votes for both. */
    TWO_FACED;

    /** The name in requests and responses, such as {@code two-faced}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The behaviour with this word; empty if there is none. */
    public static Optional<ValidatorBehaviour> of(@Nullable String word) {
        return Arrays.stream(values()).filter(each -> each.word().equals(word)).findFirst();
    }
}
