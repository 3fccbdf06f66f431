package dev.rensa.wallet.sale;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.transfer.TransferId;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * A sale as it is now. A part whose amount is 0 is {@link SaleStep#DONE}.
 *
 * @param refunds oldest first
 */
public record Sale(Terms terms, SaleStep spending, SaleStep earning, List<SaleRefund> refunds) {

    /**
     * What was agreed at the till. It never changes.
     *
     * @param till see {@link Seller#till}
     * @param holder the account of the card
     * @param day the asset's day by the ledger time
     */
    public record Terms(
            BlockHash network,
            PublicKey shop,
            String till,
            String order,
            WalletId wallet,
            PublicKey holder,
            AssetId asset,
            Day day,
            long atMillis,
            long spent,
            long earned) {

        public String id() {
            return Sale.id(network, shop, order);
        }
    }

    /** Idempotency keys and memos contain the id, so its derivation must never change. */
    public static String id(BlockHash network, PublicKey shop, String order) {
        String text = String.join("\n", network.toHex(), shop.toHex(), order);
        return HexFormat.of().formatHex(Sha256.taggedHash("rensa/sale", text.getBytes(StandardCharsets.UTF_8)), 0, 16);
    }

    /** The part that decides whether the sale took place. */
    public SaleStep outcome() {
        return terms.spent() > 0 ? spending : earning;
    }

    /** The transfer that the sale or its last refund waits for. */
    public Optional<TransferId> awaited() {
        return steps().filter(SaleStep::isPending).findFirst().map(SaleStep::transfer);
    }

    boolean isPending() {
        return steps().anyMatch(SaleStep::isPending);
    }

    private Stream<SaleStep> steps() {
        return Stream.concat(Stream.of(spending, earning), refunds.stream().map(SaleRefund::step));
    }

    /** The sum of one amount of its final refunds. */
    public long undone(ToLongFunction<SaleRefund> amount) {
        return refunds.stream()
                .filter(each -> each.step().isFinal())
                .mapToLong(amount)
                .sum();
    }

    /** What was spent, and is not returned or being returned. */
    long spentLeft() {
        return left(spending.isFailed() ? 0 : terms.spent(), SaleRefund::refunded);
    }

    /** What was earned, and no refund has dealt with. */
    long earnedLeft() {
        return left(earning.isFailed() ? 0 : terms.earned(), each -> each.takenBack() + each.kept());
    }

    private long left(long whole, ToLongFunction<SaleRefund> amount) {
        return Math.max(
                0,
                whole
                        - refunds.stream()
                                .filter(each -> !each.step().isFailed())
                                .mapToLong(amount)
                                .sum());
    }

    /** Whether refunds have left nothing of it. */
    public boolean isUndone() {
        return !refunds.isEmpty() && !isPending() && spentLeft() == 0 && earnedLeft() == 0;
    }

    Sale with(SaleRefund next) {
        return new Sale(
                terms,
                spending,
                earning,
                Stream.concat(refunds.stream(), Stream.of(next)).toList());
    }

    public Optional<SaleRefund> refund(String id) {
        return refunds.stream().filter(each -> each.id().equals(id)).findFirst();
    }
}
