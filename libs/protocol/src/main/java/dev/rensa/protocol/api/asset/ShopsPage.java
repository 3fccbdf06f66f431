package dev.rensa.protocol.api.asset;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of the sums of each shop in a period of days. No number of other shops changes or hides a sum.
 *
 * @param closed whether a final block is dated after the period. The sums never change then
 * @param complete whether this node has all redemptions and refunds of the period. A node that began with a snapshot,
 *     or with a copy of the asset in the genesis, lacks earlier ones
 * @param shops in the order of their keys. A shop that was asked for is listed also with 0
 * @param next the {@code after} of the next page; absent on the last one
 * @param height of the block that this was read at
 * @param issuesComplete whether {@code shops} has all that these shops have given and taken back
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ShopsPage(
        String asset,
        DefinitionView definition,
        String from,
        String to,
        boolean closed,
        boolean complete,
        List<StatementView.ShopView> shops,
        @Nullable String next,
        long height,
        boolean issuesComplete) {}
