package dev.rensa.wallet.api.payment;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetOperation.Send;
import dev.rensa.protocol.transaction.OperationKind;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.api.asset.AssetBodies;
import dev.rensa.wallet.api.asset.OperationReader;
import dev.rensa.wallet.api.common.AssetLookup;
import dev.rensa.wallet.api.common.RequestReader;
import dev.rensa.wallet.api.common.WalletLookup;
import dev.rensa.wallet.asset.Placeholders;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.payment.AssetDraft;
import dev.rensa.wallet.payment.AssetPreparer;
import dev.rensa.wallet.payment.PayoutSubmitter.PreparedPayout;
import dev.rensa.wallet.payment.PreparedTransfer;
import dev.rensa.wallet.payment.RefundPreparer;
import dev.rensa.wallet.payment.RequestHashes;
import dev.rensa.wallet.policy.Approval;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads requests and payouts of assets, and passes their drafts to {@link AssetPreparer}. Thread-safe. */
@Singleton
final class AssetRequestReader {

    private final Nodes nodes;
    private final AssetLookup lookup;
    private final AssetPreparer preparer;
    private final RefundPreparer refunds;

    AssetRequestReader(Nodes nodes, AssetLookup lookup, AssetPreparer preparer, RefundPreparer refunds) {
        this.nodes = nodes;
        this.lookup = lookup;
        this.preparer = preparer;
        this.refunds = refunds;
    }

    /**
     * What all lines of a payout do.
     *
     * @param lastDay of an issue, as it was written
     */
    record PayoutTerms(
            AssetDefinition definition,
            OperationKind kind,
            @Nullable String lastDay) {}

    PreparedTransfer operations(Wallet wallet, AssetBodies.NewOperations body, @Nullable String key, String actor) {
        Account from = WalletLookup.payingAccount(wallet, RequestReader.index(body.account()));
        return preparer.transfer(from, draft(from, body), key, actor);
    }

    String hash(Wallet wallet, AssetBodies.NewOperations body) {
        Account from = WalletLookup.account(wallet, RequestReader.index(body.account()));
        return RequestHashes.of(from.index(), draft(from, body));
    }

    private AssetDraft draft(Account from, AssetBodies.NewOperations body) {
        OperationReader reader = new OperationReader(
                from.key(),
                prefix(),
                new OperationReader.Ledger(preparer::requireRules, lookup::named, refunds::redemption));
        lookup.requireAssets();
        String memo = RequestReader.memo(body.memo());
        List<AssetOperation> operations = reader.read(body.operations(), memo);
        return new AssetDraft(
                operations,
                reader.definitions(),
                reader.validities(),
                memo,
                RequestReader.optionalFee(body.fee()),
                RequestReader.optionalInteger(body.validUntilMillis(), "validUntilMillis"));
    }

    /** Reads a payment of an asset. It has the hash of the same payment as a single operation. */
    PreparedTransfer transfer(
            Wallet wallet, String asset, PaymentBodies.NewTransfer body, @Nullable String key, String actor) {
        Account from = WalletLookup.payingAccount(wallet, RequestReader.index(body.account()));
        return preparer.transfer(from, draft(asset, body), key, actor);
    }

    String hash(String asset, PaymentBodies.NewTransfer body) {
        return RequestHashes.of(RequestReader.index(body.account()), draft(asset, body));
    }

    private AssetDraft draft(String asset, PaymentBodies.NewTransfer body) {
        if (RequestReader.isGiven(body.coins()) || RequestReader.isGiven(body.validUntil()) || body.urgency() != null) {
            throw ProblemException.malformed(
                    "`coins`, `urgency` and `validUntil` are only for the coin: an asset takes `quantity`, `fee` and `validUntilMillis`");
        }
        requireNoLastDay(OperationKind.TRANSFER, body.lastDay());
        lookup.requireAssets();
        AssetDefinition definition = lookup.named(asset);
        String memo = RequestReader.memo(body.memo());
        Send send = new Send(
                definition.id(),
                RequestReader.address(body.recipient(), "recipient", prefix()),
                Placeholders.NO_LOT,
                OperationReader.units(body.amount(), body.quantity(), definition),
                memo);
        return new AssetDraft(
                List.of(send),
                Map.of(definition.id(), definition),
                Map.of(),
                memo,
                RequestReader.optionalFee(body.fee()),
                RequestReader.optionalInteger(body.validUntilMillis(), "validUntilMillis"));
    }

    /** Reads what {@link ApprovalBodies#ofAssets} has stored. */
    PreparedTransfer approved(Wallet wallet, Approval approval, PaymentBodies.NewTransfer stored) {
        Account from = WalletLookup.payingAccount(wallet, RequestReader.index(stored.account()));
        lookup.requireAssets();
        Amount fee = Amount.ofMon(RequestReader.integer(stored.fee(), "fee", 0));
        return preparer.approved(from, approval, fee, RequestReader.memo(stored.memo()));
    }

    /** Reads the fields of a payout that concern assets. Empty for a payout of coins. */
    Optional<PayoutTerms> terms(@Nullable String asset, @Nullable String kind, @Nullable String lastDay) {
        if (asset == null || lookup.isCoin(asset)) {
            if (kind != null || lastDay != null) {
                throw ProblemException.malformed(
                        "`kind` and `lastDay` belong to a payout of an asset other than the coin: give that `asset`");
            }
            return Optional.empty();
        }
        OperationKind what = OperationKind.ofCode(Objects.requireNonNullElse(kind, "transfer"))
                .filter(known -> known == OperationKind.ISSUE || known == OperationKind.TRANSFER)
                .orElseThrow(() -> ProblemException.malformed("`kind` must be transfer or issue"));
        requireNoLastDay(what, lastDay);
        lookup.requireAssets();
        return Optional.of(new PayoutTerms(lookup.named(asset), what, lastDay));
    }

    PreparedPayout payout(
            Wallet wallet, int index, PayoutTerms terms, List<PayoutReader.Line> lines, String key, String actor) {
        Account from = WalletLookup.payingAccount(wallet, index);
        return preparer.payout(from, terms.definition(), operations(terms, lines), key, actor);
    }

    String hash(int index, PayoutTerms terms, List<PayoutReader.Line> lines) {
        return RequestHashes.ofAssetPayout(index, operations(terms, lines));
    }

    private List<AssetOperation> operations(PayoutTerms terms, List<PayoutReader.Line> lines) {
        String prefix = prefix();
        AssetDefinition definition = terms.definition();
        Day lastDay = OperationReader.lastDay(terms.lastDay());
        List<AssetOperation> operations = new ArrayList<>();
        PayoutReader.readEach(lines, line -> {
            requireNoCoins(line);
            requireNoLastDay(terms.kind(), line.lastDay());
            Day day = line.lastDay() == null ? lastDay : OperationReader.lastDay(line.lastDay());
            long units = OperationReader.units(line.amount(), line.quantity(), definition);
            PublicKey recipient = RequestReader.address(line.recipient(), "recipient", prefix);
            String memo = RequestReader.memo(line.memo());
            operations.add(
                    terms.kind() == OperationKind.ISSUE
                            ? new Issue(definition.id(), recipient, day, units, memo)
                            : new Send(definition.id(), recipient, Placeholders.NO_LOT, units, memo));
        });
        return operations;
    }

    private static void requireNoLastDay(OperationKind kind, @Nullable String lastDay) {
        if (lastDay != null && kind != OperationKind.ISSUE) {
            throw ProblemException.malformed(
                    "only an issue has a `lastDay`; a transfer keeps the expiry dates of its lots");
        }
    }

    private static void requireNoCoins(PaymentBodies.NewTransfer line) {
        if (RequestReader.isGiven(line.coins()) || RequestReader.isGiven(line.fee()) || line.urgency() != null) {
            throw ProblemException.malformed(
                    "a line of an asset has `quantity` or `amount`, and neither `coins` nor a fee");
        }
        if (line.reference() != null || line.metadata() != null) {
            throw ProblemException.malformed(
                    "the lines of an asset share their transfers, so they have no `reference` and no `metadata`");
        }
    }

    private String prefix() {
        return nodes.requireNetwork().addressPrefix();
    }
}
