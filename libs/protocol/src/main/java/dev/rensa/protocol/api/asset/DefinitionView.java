package dev.rensa.protocol.api.asset;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetFlag;
import dev.rensa.protocol.crypto.PublicKey;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What never changes about an asset.
 *
 * @param creator address of the first issuer
 * @param utcOffsetMinutes its days begin at midnight in this offset
 * @param cap limit of the outstanding amount; absent if there is none
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record DefinitionView(
        String creator,
        String symbol,
        String name,
        int decimals,
        int utcOffsetMinutes,
        @Nullable Long cap,
        boolean transferable,
        boolean membersOnly,
        boolean controllable) {

    public static DefinitionView of(AssetDefinition definition, String addressPrefix) {
        return new DefinitionView(
                new Address(addressPrefix, definition.creator()).toString(),
                definition.symbol(),
                definition.name(),
                definition.decimals(),
                definition.utcOffsetMinutes(),
                definition.cap() == 0 ? null : definition.cap(),
                definition.is(AssetFlag.TRANSFERABLE),
                definition.is(AssetFlag.MEMBERS_ONLY),
                definition.is(AssetFlag.CONTROLLABLE));
    }

    /** The definition. A client that distrusts the node compares its id with the one that it asked for. */
    public AssetDefinition toDefinition(String addressPrefix) {
        Set<AssetFlag> flags = EnumSet.noneOf(AssetFlag.class);
        if (transferable) {
            flags.add(AssetFlag.TRANSFERABLE);
        }
        if (membersOnly) {
            flags.add(AssetFlag.MEMBERS_ONLY);
        }
        if (controllable) {
            flags.add(AssetFlag.CONTROLLABLE);
        }
        PublicKey key = Address.parse(creator, addressPrefix).key();
        return new AssetDefinition(key, symbol, name, decimals, utcOffsetMinutes, cap == null ? 0 : cap, flags);
    }
}
