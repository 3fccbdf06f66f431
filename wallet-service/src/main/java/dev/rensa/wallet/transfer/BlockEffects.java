package dev.rensa.wallet.transfer;

import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.state.StandingKey;
import dev.rensa.protocol.transaction.AssetOperation.Clear;
import dev.rensa.protocol.transaction.AssetOperation.Redeem;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.OperationKind;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.asset.MinedReversal;
import dev.rensa.wallet.asset.OperationList;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What new blocks show that the database has lost or never knew. It is stored in the same commit as these blocks.
 *
 * @param reversals refunds and revocations, whoever sent them
 * @param credited accounts that have got assets, which may settle a debt. Also those that the issuer has changed
 * @param unfrozen accounts whose freeze has ended
 */
public record BlockEffects(
        Forgotten forgotten,
        List<MinedReversal> reversals,
        Set<PublicKey> credited,
        List<StandingKey> unfrozen,
        List<Divergence> divergences) {

    public static final BlockEffects NONE = new BlockEffects(Forgotten.NONE, List.of(), Set.of(), List.of(), List.of());

    public static BlockEffects of(List<Block> blocks, Forgotten forgotten, List<Divergence> divergences) {
        List<MinedReversal> reversals = new ArrayList<>();
        Set<PublicKey> credited = new HashSet<>();
        List<StandingKey> unfrozen = new ArrayList<>();
        for (Block block : blocks) {
            reversals.addAll(MinedReversal.in(block));
            for (Transaction transaction : block.transactions()) {
                if (transaction instanceof AssetTransaction it) {
                    it.operations().stream()
                            .filter(each ->
                                    !(each instanceof Redeem || each instanceof Clear || each instanceof HoldOperation))
                            .forEach(each -> credited.addAll(OperationList.counterparties(each, it.sender())));
                    it.operations().stream()
                            .flatMap(each ->
                                    each instanceof HoldOperation hold ? hold.changes().stream() : Stream.empty())
                            .filter(change ->
                                    change.amount() > 0 && !change.leg().isCoins())
                            .forEach(change -> credited.add(change.account()));
                    it.operations().stream()
                            .filter(each -> each.kind() == OperationKind.UNFREEZE)
                            .forEach(each -> unfrozen.add(
                                    new StandingKey(OperationList.counterparty(each, it.sender()), each.asset())));
                }
            }
        }
        return new BlockEffects(forgotten, reversals, credited, unfrozen, divergences);
    }
}
