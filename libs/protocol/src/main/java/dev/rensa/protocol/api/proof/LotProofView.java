package dev.rensa.protocol.api.proof;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.state.Lot;
import dev.rensa.protocol.state.LotKey;
import dev.rensa.protocol.state.StateProof;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A lot (an account's balance of one asset with one expiry date) with a Merkle proof against the state root of the
 * latest checkpoint header. That root covers the state one checkpoint interval earlier. {@link #verify} checks the
 * proof against a header that the caller trusts. The state keeps an expired lot until a transaction clears the lot.
 *
 * @param lastDay null if the lot never expires
 * @param amount 0 if the lot does not exist
 * @param height of the block after which the lot had this amount
 * @param header the checkpoint header at {@code height} plus one checkpoint interval; 160 bytes in hexadecimal
 */
public record LotProofView(
        String address,
        String asset,
        @Nullable String lastDay,
        long amount,
        long height,
        String header,
        StateProofView proof) {

    /** Converts a proof to the API response. */
    public static LotProofView of(LotKey lot, String addressPrefix, long height, BlockHeader header, StateProof proof) {
        return new LotProofView(
                new Address(addressPrefix, lot.holder()).toString(),
                lot.asset().toHex(),
                lot.lastDay().toText(),
                ((Lot) proof.claimed(lot)).amount(),
                height,
                HexFormat.of().formatHex(header.toBytes()),
                StateProofView.of(proof));
    }

    /**
     * The lot, if every field of this answer is valid against the header.
     *
     * @param trusted a final header at a checkpoint height
     * @return empty if any check fails
     */
    public Optional<Lot> verify(LotKey asked, BlockHeader trusted, Genesis genesis) {
        Lot lot = new Lot(asked, amount);
        boolean holds =
                new Address(genesis.addressPrefix(), asked.holder()).toString().equals(address)
                        && asked.asset().toHex().equals(asset)
                        && Objects.equals(asked.lastDay().toText(), lastDay)
                        && HexFormat.of().formatHex(trusted.toBytes()).equals(header)
                        && genesis.isCheckpoint(trusted.height())
                        && height == trusted.height() - genesis.checkpointInterval()
                        && amount >= 0
                        && proof != null
                        && proof.proves(lot, trusted);
        return holds ? Optional.of(lot) : Optional.empty();
    }
}
