package dev.rensa.protocol.receipt;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.joint.JointSignatures;
import dev.rensa.protocol.joint.SignerKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.quorum.Validators;
import dev.rensa.protocol.quorum.Vote;
import dev.rensa.protocol.text.Printable;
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
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.protocol.transaction.Leg;
import dev.rensa.protocol.transaction.Transaction;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** What a valid receipt proves, as lines for a terminal. Names and memos are a stranger's text, so they are escaped. */
public record ReceiptText(Receipt receipt, Genesis genesis) {

    /**
     * The verdict, the content, the signers and the limits of the proof.
     *
     * @param isAnchored whether a trust anchor was checked
     * @param restoredHeight the highest block at which a checked restore has continued, or 0
     */
    public List<String> lines(boolean isAnchored, long restoredHeight) {
        List<String> lines = content();
        lines.addAll(signers());
        if (!isAnchored) {
            lines.add(
                    "This relies on the keys of these and all earlier validators. To exclude former ones, use --trust.");
        }
        if (receipt.transaction() instanceof AssetTransaction assets
                && assets.operations().stream().anyMatch(Certify.class::isInstance)) {
            lines.add("This proves the figures of the ledger. It does not prove that money backs them.");
        }
        restoreWarning(restoredHeight).ifPresent(lines::add);
        return lines;
    }

    /** The block's hash, the epoch, and which of its validators have signed. */
    private List<String> signers() {
        Validators validators = receipt.validators(genesis);
        long epoch = receipt.changes().size();
        List<PublicKey> signers = receipt.certificate().votes(validators).stream()
                .map(Vote::validator)
                .toList();
        List<String> lines = new ArrayList<>();
        lines.add(row("block hash", receipt.headers().getFirst().hash().toHex()));
        lines.add(row("epoch", epoch + ", id " + validators.epochId(epoch).toHex()));
        for (PublicKey key : validators.keys()) {
            lines.add(row("validator", key.toHex() + (signers.contains(key) ? " signed" : " not needed")));
        }
        if (signers.size() < validators.keys().size()) {
            lines.add("A block is final with the signatures of " + validators.quorum() + " of the "
                    + validators.keys().size() + " validators.");
        }
        return lines;
    }

    /** Empty unless the receipt ends below the height of a restore. */
    public Optional<String> restoreWarning(long restoredHeight) {
        return receipt.headers().getLast().height() < restoredHeight
                ? Optional.of("--restored cannot check a block below the restored one. To exclude a second ledger of"
                        + " the same validators, use --trust with the block's hash.")
                : Optional.empty();
    }

    private List<String> content() {
        List<String> lines = new ArrayList<>();
        Transaction transaction = receipt.transaction();
        lines.add(verdict());
        lines.add(row("network", Printable.line(genesis.name())));
        switch (transaction) {
            case CoinTransaction payment -> addPayment(payment, lines);
            case AssetTransaction assets -> addOperations(assets, lines);
        }
        BlockHeader block = receipt.headers().getFirst();
        lines.add(row("transaction", transaction.id().toString()));
        lines.add(row("block", block.height() + ", proposed at " + Instant.ofEpochMilli(block.timestampMillis())));
        return lines;
    }

    private String verdict() {
        if (!receipt.periods().isEmpty()) {
            return "The proof is valid. This statement is final:";
        }
        return "The receipt is valid. This "
                + (receipt.transaction() instanceof CoinTransaction ? "payment" : "transaction") + " is final:";
    }

    private void addPayment(CoinTransaction payment, List<String> lines) {
        lines.add(row("amount", payment.amount().toCoins() + " " + Printable.line(genesis.coinSymbol())));
        addSender(payment, lines);
        lines.add(row("to", address(payment.recipient())));
        if (!payment.memo().isEmpty()) {
            lines.add(row("memo", Printable.quoted(payment.memo())));
        }
    }

    private void addSender(Transaction transaction, List<String> lines) {
        lines.add(row("from", address(transaction.sender())));
        transaction.joint().ifPresent(joint -> addPolicy("  policy", "joint account, ", joint, lines));
        transaction.nextSigners().ifPresent(next -> addPolicy("new policy", "from here on, ", next, lines));
    }

    private static void addPolicy(String label, String prefix, JointSignatures joint, List<String> lines) {
        List<SignerKey> keys = joint.policy().keys();
        lines.add(row(label, prefix + joint.policy().required() + " of " + keys.size() + " must sign"));
        for (SignerKey key : keys) {
            lines.add(row("  signer", key + (joint.signers().contains(key) ? " signed" : " not recorded")));
        }
    }

    private void addOperations(AssetTransaction transaction, List<String> lines) {
        addSender(transaction, lines);
        for (AssetDefinition asset : receipt.definitions()) {
            lines.add(row(
                    "asset",
                    asset.symbol() + " " + Printable.quoted(asset.name()) + ", id "
                            + asset.id().toHex()));
        }
        if (transaction.isCancellation()) {
            lines.add(row("operations", "none"));
        }
        for (AssetOperation operation : transaction.operations()) {
            if (operation instanceof HoldOperation hold) {
                addHold(hold, lines);
            } else {
                lines.add(row(operation.kind().code(), describe(operation, receipt.definition(operation.asset()))));
            }
            if (operation instanceof Reversal it && !it.sale().equals(Reversal.NO_SALE)) {
                lines.add(row("  sale", it.sale().toHex()));
            }
            if (!operation.memo().isEmpty()) {
                lines.add(row("  memo", Printable.quoted(operation.memo())));
            }
        }
        receipt.periods().forEach(period -> addStatement(period, lines));
    }

    private void addHold(HoldOperation operation, List<String> lines) {
        HoldTerms terms = operation.terms();
        String payer = address(terms.payer());
        String payee = address(terms.payee());
        String held = leg(terms.held(), terms.held().amount());
        String price = leg(terms.price(), terms.price().amount());
        String kind = operation.kind().code();
        switch (operation) {
            case HoldOperation.Place _ -> {
                lines.add(row(kind, held + " reserved for " + payee + ", not paid"));
                if (terms.hasPrice()) {
                    lines.add(row("  asks", price));
                }
                lines.add(row(
                        "  deadline",
                        Instant.ofEpochMilli(terms.deadlineMillis()).toString()));
            }
            case HoldOperation.Take take -> {
                lines.add(row(kind, leg(terms.held(), take.amount()) + " from " + payer + " to " + payee));
                if (terms.hasPrice()) {
                    lines.add(row("  price", price + " from " + payee + " to " + payer));
                }
                if (take.amount() < terms.held().amount()) {
                    lines.add(row("  returned", leg(terms.held(), terms.held().amount() - take.amount())));
                }
            }
            case HoldOperation.Release _ -> lines.add(row(kind, held + " back to " + payer));
        }
        lines.add(row("  hold", terms.id().toHex()));
    }

    private String leg(Leg leg, long amount) {
        return leg.isCoins()
                ? Amount.ofMon(amount).toCoins() + " " + Printable.line(genesis.coinSymbol())
                : receipt.definition(leg.asset()).format(amount)
                        + (leg.lastDay().isNever() ? "" : " (last day " + leg.lastDay() + ")");
    }

    private String describe(AssetOperation operation, AssetDefinition asset) {
        return switch (operation) {
            case HoldOperation _ -> throw new IllegalArgumentException("a hold has several rows");
            case Define _ -> properties(asset);
            case Issue it -> movement(it, asset, " to " + address(it.recipient()));
            case Send it -> movement(it, asset, " to " + address(it.recipient()));
            case Redeem it -> movement(it, asset, " at " + address(it.shop()));
            case Reclaim it -> movement(it, asset, " from " + address(it.holder()) + " to " + address(it.recipient()));
            case Refund it ->
                movement(it, asset, " to " + address(it.recipient()) + ", redeemed at " + address(it.shop()));
            case Revoke it -> movement(it, asset, " from " + address(it.holder()));
            case Appoint it ->
                (it.guardian().isZero() ? "nobody" : address(it.guardian())) + " as the guardian of " + asset.symbol();
            case SetStanding it -> address(it.account()) + " for " + asset.symbol();
            case HandOver it -> asset.symbol() + " to " + address(it.issuer());
            case Clear it -> "expired " + asset.symbol() + " of " + address(it.holder()) + ", last day " + it.lastDay();
            case Certify it ->
                "up to the end of " + it.day() + ": " + asset.format(it.totals().issued()) + " issued, "
                        + asset.toQuantity(it.totals().redeemed()) + " redeemed, "
                        + asset.toQuantity(it.totals().expired()) + " expired, "
                        + asset.toQuantity(it.totals().outstanding()) + " outstanding";
        };
    }

    private static String movement(Movement movement, AssetDefinition asset, String accounts) {
        Day lastDay = movement.lastDay();
        return asset.format(movement.amount())
                + accounts
                + (lastDay.isNever() ? ", no last day" : ", last day " + lastDay);
    }

    private static String properties(AssetDefinition asset) {
        List<String> parts = new ArrayList<>(List.of(asset.symbol(), asset.decimals() + " decimals", days(asset)));
        if (asset.cap() != 0) {
            parts.add("cap " + asset.format(asset.cap()));
        }
        asset.flags().stream()
                .sorted()
                .forEach(flag -> parts.add(flag.name().toLowerCase(Locale.ROOT).replace('_', ' ')));
        return String.join(", ", parts);
    }

    private void addStatement(CertifiedPeriod period, List<String> lines) {
        AssetDefinition asset = receipt.definition(period.asset());
        lines.add(row(
                "statement", asset.symbol() + " from " + period.first() + " to " + period.last() + ", " + days(asset)));
        lines.add(row("  opening", asset.format(period.opening()) + " outstanding"));
        lines.add(row("  issued", asset.format(period.issued())));
        lines.add(row("  redeemed", asset.format(period.redeemed())));
        lines.add(row("  expired", asset.format(period.expired())));
        lines.add(row("  closing", asset.format(period.closing()) + " outstanding"));
    }

    private static String days(AssetDefinition asset) {
        return "days in UTC"
                + (asset.utcOffsetMinutes() == 0 ? "" : asset.offset().toString());
    }

    private String address(PublicKey key) {
        return new Address(genesis.addressPrefix(), key).toString();
    }

    private static String row(String label, String text) {
        return "  %-13s%s".formatted(label, text);
    }
}
