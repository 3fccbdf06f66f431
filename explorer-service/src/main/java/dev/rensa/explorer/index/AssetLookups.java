package dev.rensa.explorer.index;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.state.Lot;
import java.util.List;
import java.util.Optional;

/** What the index knows about assets, from any thread. Amounts are in an asset's smallest unit. */
public interface AssetLookups {

    Optional<IndexedAsset> asset(AssetId id);

    Optional<IndexedAsset> asset(String symbol);

    /** Assets whose symbols begin with some capitals and digits, in their order. */
    List<IndexedAsset> bySymbolPrefix(String prefix, int limit);

    /** Assets whose ids begin with 1 to 64 hexadecimal digits in lower case. */
    List<IndexedAsset> byIdPrefix(String hexPrefix, int limit);

    /** The holders with the largest amounts, without expired lots. */
    List<Holder> largestHolders(String symbol, int limit);

    /** Transactions with operations on an asset, newest first, before a place of {@link AccountHistory}. */
    AccountHistory.Page transactions(String symbol, long before, int limit);

    /** The symbols of the assets that an account has ever held. */
    List<String> heldBy(PublicKey key, int limit);

    /** An account's amount after a block, without the lots that have expired at a time. */
    long balance(PublicKey key, AssetDefinition asset, long height, long timeMillis);

    /** The lots of an account that expire after one time and not after another, by their last days. */
    List<Lot> expiries(PublicKey key, AssetDefinition asset, long afterMillis, long untilMillis);

    /** An account and the sum of its lots. */
    record Holder(PublicKey key, long amount) {}
}
