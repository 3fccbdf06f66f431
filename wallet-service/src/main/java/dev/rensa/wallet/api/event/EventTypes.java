package dev.rensa.wallet.api.event;

import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.transfer.NoticeType;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the types of events that a listener or a webhook asks for. */
final class EventTypes {

    private EventTypes() {}

    /** Types by their names, separated by commas. */
    static Set<NoticeType> parse(@Nullable String text) {
        Set<NoticeType> types = EnumSet.noneOf(NoticeType.class);
        if (text == null || text.isBlank()) {
            return types;
        }
        for (String name : text.split(",", -1)) {
            Set<NoticeType> named = NoticeType.named(name.strip());
            if (named.isEmpty()) {
                throw ProblemException.malformed(
                        "`types` must contain only `transfer`, `received`, `asset-transfer`, `asset-received`, "
                                + "`entry`, `proposal`, `chain`, or these names: "
                                + String.join(
                                        ", ",
                                        Arrays.stream(NoticeType.values())
                                                .map(NoticeType::code)
                                                .toList()));
            }
            types.addAll(named);
        }
        return types;
    }
}
