package dev.rensa.protocol.api.hold;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of open holds.
 *
 * @param next give it as {@code after} for the following holds; absent on the last page
 * @param height of the block that this was read at
 * @param timeMillis the ledger time that this was read at
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record HoldsPage(List<HoldView> holds, @Nullable String next, long height, long timeMillis) {}
