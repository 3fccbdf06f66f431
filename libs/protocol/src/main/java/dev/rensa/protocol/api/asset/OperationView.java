package dev.rensa.protocol.api.asset;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.hold.HoldView;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Appoint;
import dev.rensa.protocol.transaction.AssetOperation.Certify;
import dev.rensa.protocol.transaction.AssetOperation.Clear;
import dev.rensa.protocol.transaction.AssetOperation.Define;
import dev.rensa.protocol.transaction.AssetOperation.HandOver;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetOperation.Movement;
import dev.rensa.protocol.transaction.AssetOperation.Reclaim;
import dev.rensa.protocol.transaction.AssetOperation.Redeem;
import dev.rensa.protocol.transaction.AssetOperation.Refund;
import dev.rensa.protocol.transaction.AssetOperation.Reversal;
import dev.rensa.protocol.transaction.AssetOperation.Revoke;
import dev.rensa.protocol.transaction.AssetOperation.Send;
import dev.rensa.protocol.transaction.AssetOperation.SetStanding;
import dev.rensa.protocol.transaction.HoldOperation;
import java.util.Optional;
import java.util.function.Function;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * One operation of a transaction. Only the fields of its kind are present.
 *
 * @param holder whose lot is reclaimed, revoked or cleared, or whose standing changes
 * @param recipient who receives the amount, the shop of a redemption, the new issuer, or the guardian
 * @param lastDay of the lot; absent if it never expires
 * @param day whose end the totals describe
 * @param shop whose redemption a refund undoes
 * @param sale id of the transaction that a refund or a revocation undoes; absent if it names none
 * @param hold the terms of a hold, a take or a release. {@code asset} is then the held asset, or zero bytes for coins
 * @param taken what the payee takes. It is not {@code amount}, which programs may read as a payment of {@code asset}
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record OperationView(
        @Schema(
                pattern = "define|issue|transfer|redeem|admit|freeze|unfreeze|reclaim|hand-over|clear|certify"
                        + "|refund|revoke|appoint|hold|take|release")
        String kind,

        String asset,
        @Nullable String holder,
        @Nullable String recipient,
        @Nullable String lastDay,
        @Nullable Long amount,
        @Nullable DefinitionView definition,
        @Nullable String day,
        @Nullable TotalsView totals,
        String memo,
        @Nullable String shop,
        @Nullable String sale,
        @Nullable HoldView hold,
        @Nullable Long taken) {

    public static OperationView of(AssetOperation operation, String addressPrefix) {
        Function<PublicKey, String> address = key -> new Address(addressPrefix, key).toString();
        Day lastDay = switch (operation) {
            case Movement it -> it.lastDay();
            case Clear it -> it.lastDay();
            default -> Day.NEVER;
        };
        return new OperationView(
                operation.kind().code(),
                operation.asset().toHex(),
                holderOf(operation).map(address).orElse(null),
                recipientOf(operation).map(address).orElse(null),
                lastDay.toText(),
                operation instanceof Movement it ? it.amount() : null,
                operation instanceof Define it ? DefinitionView.of(it.definition(), addressPrefix) : null,
                operation instanceof Certify it ? it.day().toText() : null,
                operation instanceof Certify it ? TotalsView.of(it.totals()) : null,
                operation.memo(),
                shopOf(operation).map(address).orElse(null),
                operation instanceof Reversal it && !it.sale().isZero()
                        ? it.sale().toHex()
                        : null,
                operation instanceof HoldOperation it ? HoldView.of(it.terms(), addressPrefix) : null,
                operation instanceof HoldOperation.Take it ? it.amount() : null);
    }

    /** The account in the field {@code holder}. */
    public static Optional<PublicKey> holderOf(AssetOperation operation) {
        return switch (operation) {
            case Reclaim it -> Optional.of(it.holder());
            case Clear it -> Optional.of(it.holder());
            case SetStanding it -> Optional.of(it.account());
            case Revoke it -> Optional.of(it.holder());
            case Define _, Issue _, Send _, Redeem _, HandOver _, Certify _, Refund _, Appoint _, HoldOperation _ ->
                Optional.empty();
        };
    }

    /** The account in the field {@code recipient}. */
    public static Optional<PublicKey> recipientOf(AssetOperation operation) {
        return switch (operation) {
            case Issue it -> Optional.of(it.recipient());
            case Send it -> Optional.of(it.recipient());
            case Redeem it -> Optional.of(it.shop());
            case Reclaim it -> Optional.of(it.recipient());
            case HandOver it -> Optional.of(it.issuer());
            case Refund it -> Optional.of(it.recipient());
            case Appoint it -> Optional.of(it.guardian());
            case Define _, SetStanding _, Clear _, Certify _, Revoke _, HoldOperation _ -> Optional.empty();
        };
    }

    /** The account in the field {@code shop}. */
    public static Optional<PublicKey> shopOf(AssetOperation operation) {
        return operation instanceof Refund it ? Optional.of(it.shop()) : Optional.empty();
    }
}
