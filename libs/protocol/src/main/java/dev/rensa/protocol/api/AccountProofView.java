package dev.rensa.protocol.api;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.proof.StateProofView;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.state.AccountKey;
import dev.rensa.protocol.state.AccountState;
import dev.rensa.protocol.state.StateProof;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * An account after the latest block that a checkpoint header commits to, with the proof (docs/internals/protocol.md
 * §6). {@link #verify} checks it against a header that the caller trusts.
 *
 * @param balance in mon
 * @param height of the block after which the account had this state
 * @param header 160 bytes in hexadecimal, of the block one checkpoint interval above: its state root commits to the
 *     account
 * @param index position among the bucket's entries; null if the account does not exist
 * @param bucketSize entries of the bucket; null if the account does not exist
 * @param bucketPath sibling hashes from the account up to the bucket's root; null if the account does not exist
 * @param bucket all entries of the bucket that would contain the account, in hexadecimal, ascending by key;
 *     null if the account exists
 * @param statePath the 16 sibling hashes from the bucket's root up to the state root
 */
public record AccountProofView(
        @Schema(pattern = TextFormats.WRITTEN_ADDRESS) String address,
        long balance,
        long nextNonce,
        long height,
        String header,
        @Nullable Integer index,
        @Nullable Integer bucketSize,
        @Nullable List<String> bucketPath,
        @Nullable List<String> bucket,
        List<String> statePath) {

    /** Shows a proof. */
    public static AccountProofView of(Address address, long height, BlockHeader header, StateProof proof) {
        AccountState account = (AccountState) proof.claimed(new AccountKey(address.key()));
        StateProofView shown = StateProofView.of(proof);
        return new AccountProofView(
                address.toString(),
                account.balance().mon(),
                account.nextNonce(),
                height,
                HexFormat.of().formatHex(header.toBytes()),
                shown.index(),
                shown.bucketSize(),
                shown.bucketPath(),
                shown.bucket(),
                shown.statePath());
    }

    /**
     * The account, if every field of this answer is valid against the header.
     *
     * @param asked whose account was asked for
     * @param trusted a header at a checkpoint height that the caller trusts: its hash is on a chain with enough work
     * @param checkpointInterval the network's
     * @return empty if any check fails
     */
    public Optional<AccountState> verify(Address asked, BlockHeader trusted, long checkpointInterval) {
        boolean fits = asked.toString().equals(address)
                && HexFormat.of().formatHex(trusted.toBytes()).equals(header)
                && height == trusted.height() - checkpointInterval
                && balance >= 0
                && nextNonce >= 0;
        if (!fits) {
            return Optional.empty();
        }
        StateProofView proof = new StateProofView(index, bucketSize, bucketPath, bucket, statePath);
        return Optional.of(new AccountState(asked.key(), Amount.ofMon(balance), nextNonce))
                .filter(account -> proof.proves(account, trusted));
    }
}
