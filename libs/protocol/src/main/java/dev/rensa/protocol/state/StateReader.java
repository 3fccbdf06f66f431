package dev.rensa.protocol.state;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.joint.PolicyRevision;
import java.util.List;
import java.util.Optional;

/** Read access to one state. */
@FunctionalInterface
public interface StateReader {

    /** The entry of a key, or {@link StateKey#absent} if there is none. */
    StateEntry entry(StateKey key);

    /** The entries of many keys, in their order. A storage may read them faster together. */
    default List<StateEntry> entries(List<StateKey> keys) {
        return keys.stream().map(this::entry).toList();
    }

    /** An account; an empty one if it was never used. */
    default AccountState account(PublicKey key) {
        return (AccountState) entry(new AccountKey(key));
    }

    /** Whether an account has had coins, sent a transaction, received an asset or become an issuer or guardian. */
    default boolean knows(PublicKey key) {
        return !account(key).isEmpty() || !entry(new KnownAccountKey(key)).isEmpty();
    }

    default Optional<AssetState> asset(AssetId id) {
        return entry(new AssetKey(id)) instanceof AssetState asset ? Optional.of(asset) : Optional.empty();
    }

    /** The asset with a symbol. */
    default Optional<AssetState> asset(String symbol) {
        return AssetDefinition.isSymbol(symbol)
                ? asset(((SymbolState) entry(new SymbolKey(symbol))).asset())
                : Optional.empty();
    }

    default Optional<PublicKey> guardian(AssetId asset) {
        Guardian guardian = (Guardian) entry(new GuardianKey(asset));
        return guardian.isEmpty() ? Optional.empty() : Optional.of(guardian.account());
    }

    /** The present policy of a joint account; empty while that is its first one, and for any other account. */
    default Optional<PolicyRevision> changedPolicy(PublicKey account) {
        return Optional.ofNullable(((ChangedPolicy) entry(new PolicyKey(account))).present());
    }

    /** All that was ever refunded and revoked of an asset. */
    default ReversalSum reversed(AssetId asset) {
        return (ReversalSum) entry(ReversalKey.total(asset));
    }

    /** A lot, expired or not; an empty one if there is none. */
    default Lot lot(LotKey key) {
        return (Lot) entry(key);
    }

    default Standing standing(PublicKey account, AssetId asset) {
        return (Standing) entry(new StandingKey(account, asset));
    }
}
