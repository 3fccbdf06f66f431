package dev.rensa.wallet.api.payment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetOperation.Send;
import dev.rensa.protocol.transaction.OperationKind;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.api.asset.AssetBodies;
import dev.rensa.wallet.api.asset.OperationReader;
import dev.rensa.wallet.api.common.AssetLookup;
import dev.rensa.wallet.api.common.RequestReader;
import dev.rensa.wallet.api.common.WalletLookup;
import dev.rensa.wallet.asset.AssetOrder;
import dev.rensa.wallet.asset.AssetSnapshot;
import dev.rensa.wallet.asset.LinePacker;
import dev.rensa.wallet.asset.OperationBytes;
import dev.rensa.wallet.asset.Validity;
import dev.rensa.wallet.asset.ValidityStore;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.node.AccountViews;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.node.Fees;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.payment.PayoutSubmitter;
import dev.rensa.wallet.payment.PreparedTransfer;
import dev.rensa.wallet.policy.Approval;
import dev.rensa.wallet.policy.HeldOperations;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.PayoutRequest;
import dev.rensa.wallet.transfer.TransferRequest;
import jakarta.inject.Singleton;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/** Prepares requests and payouts of assets: it resolves their defaults and reads the ledger for them. Thread-safe. */
@Singleton
public final class AssetRequests {

    private final Nodes nodes;
    private final AccountViews accounts;
    private final Assets assets;
    private final AssetLookup lookup;
    private final ValidityStore validities;
    private final Fees fees;
    private final Deadlines deadlines;

    AssetRequests(
            Nodes nodes,
            AccountViews accounts,
            Assets assets,
            AssetLookup lookup,
            ValidityStore validities,
            Fees fees,
            Deadlines deadlines) {
        this.nodes = nodes;
        this.accounts = accounts;
        this.assets = assets;
        this.lookup = lookup;
        this.validities = validities;
        this.fees = fees;
        this.deadlines = deadlines;
    }

    /**
     * What all lines of a payout do.
     *
     * @param lastDay of an issue, as it was written
     */
    public record PayoutTerms(
            AssetDefinition definition,
            OperationKind kind,
            @Nullable String lastDay) {}

    /** Prepares a single request. */
    public PreparedTransfer operations(
            Wallet wallet, AssetBodies.NewOperations body, @Nullable String key, String actor) {
        WalletLookup.requireKeys(wallet);
        Network network = nodes.requireNetwork();
        Account account = WalletLookup.account(wallet, RequestReader.index(body.account()));
        lookup.requireAssets();
        String memo = RequestReader.memo(body.memo());
        OperationReader reader = new OperationReader(account.key(), network.addressPrefix(), lookup::named);
        List<AssetOperation> asked = reader.read(body.operations(), memo);

        AccountView sender = accounts.get(account.key());
        AssetSnapshot snapshot = assets.snapshot(account.key(), asked, true);
        long deadline = RequestReader.isGiven(body.validUntilMillis())
                ? RequestReader.integer(body.validUntilMillis(), "validUntilMillis", 0)
                : deadline(snapshot);
        Map<AssetId, AssetDefinition> definitions = reader.definitions();
        List<AssetOperation> wanted = withLastDays(asked, definitions, reader.validities(), snapshot);
        Amount fee = RequestReader.isGiven(body.fee()) ? givenFee(body.fee(), wanted) : advisedFee(wanted, sender);
        AssetOrder order = AssetOrder.of(definitions, wanted, deadline).withValidities(reader.validities());
        String hash = hash(
                asked,
                reader.validities(),
                account.index() + "|" + RequestReader.text(body.fee()) + "|"
                        + RequestReader.text(body.validUntilMillis()) + "|" + memo);
        return new PreparedTransfer(
                new TransferRequest(
                        network.hash(),
                        account,
                        Order.ofAssets(account.key(), order, fee, memo),
                        key,
                        hash,
                        actor,
                        null,
                        snapshot,
                        RequestReader.isGiven(body.fee()) ? null : network.minimumFee()),
                sender,
                RequestReader.isGiven(body.validUntilMillis()));
    }

    /**
     * What an approval stores beside the operations. Programs without assets read it as a payment of 0 coins to the
     * sender itself, which no version accepts.
     */
    public PaymentBodies.NewTransfer envelope(TransferRequest request) {
        return new PaymentBodies.NewTransfer(
                new Address(
                                nodes.requireNetwork().addressPrefix(),
                                request.from().key())
                        .toString(),
                null,
                TextNode.valueOf("0"),
                LongNode.valueOf(request.order().fee().mon()),
                null,
                request.order().memo(),
                null,
                IntNode.valueOf(request.from().index()),
                null);
    }

    /**
     * Prepares the operations of an approval as they were shown. Only their lots and a default deadline are new.
     *
     * @param envelope what {@link #envelope} made of the request
     */
    public PreparedTransfer approved(Wallet wallet, Approval approval, PaymentBodies.NewTransfer envelope) {
        WalletLookup.requireKeys(wallet);
        HeldOperations held = Objects.requireNonNull(approval.operations());
        AssetOrder shown = held.order();
        Account account = WalletLookup.account(wallet, RequestReader.index(envelope.account()));
        lookup.requireAssets();
        AccountView sender = accounts.get(account.key());
        AssetSnapshot snapshot = assets.snapshot(account.key(), shown.wanted(), true);
        long deadline = held.namesDeadline() ? shown.validUntilMillis() : deadline(snapshot);
        Order order = Order.ofAssets(
                account.key(),
                shown.withDeadline(deadline),
                givenFee(envelope.fee(), shown.wanted()),
                RequestReader.memo(envelope.memo()));
        return new PreparedTransfer(
                new TransferRequest(
                        BlockHash.fromHex(approval.network()),
                        account,
                        order,
                        approval.transferKey(),
                        approval.requestHash(),
                        approval.requestedBy(),
                        approval.id(),
                        snapshot,
                        nodes.requireNetwork().minimumFee()),
                sender);
    }

    /** Reads the fields of a payout that concern assets. Empty for a payout of coins. */
    public Optional<PayoutTerms> terms(@Nullable String asset, @Nullable String kind, @Nullable String lastDay) {
        if (asset == null) {
            if (kind != null || lastDay != null) {
                throw ProblemException.malformed(
                        "`kind` and `lastDay` belong to a payout of an asset: give `asset` too");
            }
            return Optional.empty();
        }
        OperationKind what = OperationKind.ofCode(Objects.requireNonNullElse(kind, "transfer"))
                .filter(known -> known == OperationKind.ISSUE || known == OperationKind.TRANSFER)
                .orElseThrow(() -> ProblemException.malformed("`kind` must be transfer or issue"));
        if (lastDay != null && what != OperationKind.ISSUE) {
            throw ProblemException.malformed(
                    "only an issue has a `lastDay`; a transfer keeps the last days of its lots");
        }
        lookup.requireAssets();
        return Optional.of(new PayoutTerms(lookup.named(asset), what, lastDay));
    }

    /** The standings of the recipients are not read. A line to a frozen account fails later, and the others are paid. */
    public PayoutSubmitter.PreparedPayout payout(
            Wallet wallet, int index, PayoutTerms terms, List<PayoutReader.Line> lines, String key, String actor) {
        WalletLookup.requireKeys(wallet);
        Network network = nodes.requireNetwork();
        Account account = WalletLookup.account(wallet, index);
        AssetDefinition definition = terms.definition();
        AssetId asset = definition.id();
        Day lastDay = OperationReader.lastDay(terms.lastDay());
        List<AssetOperation> asked = PayoutReader.orders(lines, line -> {
            requireNoCoins(line);
            long units = OperationReader.units(line.amount(), line.quantity(), definition);
            PublicKey recipient = RequestReader.address(line.recipient(), "recipient", network.addressPrefix());
            String memo = RequestReader.memo(line.memo());
            return terms.kind() == OperationKind.ISSUE
                    ? new Issue(asset, recipient, lastDay, units, memo)
                    : new Send(asset, recipient, Day.NEVER, units, memo);
        });

        AccountView sender = accounts.get(account.key());
        AssetSnapshot snapshot = assets.snapshot(account.key(), asked, false);
        List<AssetOperation> wanted = withLastDays(asked, Map.of(asset, definition), Map.of(), snapshot);
        List<Order> orders =
                LinePacker.pack(definition, wanted, deadline(snapshot), network.maxTransactionBytes()).stream()
                        .map(order -> Order.ofAssets(account.key(), order, advisedFee(order.wanted(), sender), ""))
                        .toList();
        String hash = hash(asked, Map.of(), Integer.toString(index));
        return new PayoutSubmitter.PreparedPayout(
                new PayoutRequest(network.hash(), account, orders, key, hash, actor, snapshot, network.minimumFee()),
                sender);
    }

    private static void requireNoCoins(PaymentBodies.NewTransfer line) {
        if (RequestReader.isGiven(line.coins()) || RequestReader.isGiven(line.fee()) || line.urgency() != null) {
            throw ProblemException.malformed(
                    "a line of an asset has `quantity` or `amount`, and neither `coins` nor a fee");
        }
    }

    private long deadline(AssetSnapshot snapshot) {
        return snapshot.timeMillis() + deadlines.validFor().toMillis();
    }

    /** Gives issues without a last day that of their asset's default validity. */
    private List<AssetOperation> withLastDays(
            List<AssetOperation> asked,
            Map<AssetId, AssetDefinition> definitions,
            Map<AssetId, Validity> defined,
            AssetSnapshot snapshot) {
        Map<AssetId, Day> defaults = new HashMap<>();
        Function<AssetId, Day> lastDay =
                asset -> Objects.requireNonNullElseGet(defined.get(asset), () -> validities.find(asset))
                        .lastDay(Objects.requireNonNull(definitions.get(asset)).dayAt(snapshot.timeMillis()));
        return asked.stream()
                .map(each -> each instanceof Issue it && it.lastDay().equals(OperationReader.DEFAULT_LAST_DAY)
                        ? new Issue(
                                it.asset(),
                                it.recipient(),
                                defaults.computeIfAbsent(it.asset(), lastDay),
                                it.amount(),
                                it.memo())
                        : each)
                .toList();
    }

    private Amount givenFee(@Nullable JsonNode given, List<AssetOperation> wanted) {
        long fee = RequestReader.integer(given, "fee", 0);
        long least =
                AssetOrder.leastFee(wanted, nodes.requireNetwork().minimumFee()).mon();
        if (fee < least) {
            throw new ProblemException(
                    RejectionReason.FEE_BELOW_MINIMUM,
                    "the fee must be at least " + least
                            + " mon: the network's minimum, and one coin for each definition");
        }
        return Amount.ofMon(fee);
    }

    /** An account with too few coins offers the least fee. The writer checks that again, with what is reserved. */
    private Amount advisedFee(List<AssetOperation> wanted, AccountView sender) {
        Amount least = AssetOrder.leastFee(wanted, nodes.requireNetwork().minimumFee());
        int bytes = Transaction.SMALLEST_BYTES
                + wanted.stream().mapToInt(AssetOperation::size).sum();
        return fees.estimate(PaymentReader.DEFAULT_URGENCY, bytes)
                .filter(advised -> advised.mon() > least.mon() && advised.mon() <= sender.balance())
                .orElse(least);
    }

    /** Distinguishes a repeated request from a different one. Omitted fields count as omitted. It must never change. */
    private static String hash(List<AssetOperation> asked, Map<AssetId, Validity> defined, String rest) {
        MessageDigest digest = Sha256.newDigest();
        for (List<AssetOperation> some : asked.stream()
                .gather(Gatherers.windowFixed(AssetBody.MAX_OPERATIONS))
                .toList()) {
            digest.update(OperationBytes.of(some));
        }
        new TreeMap<>(defined)
                .values()
                .forEach(validity ->
                        digest.update((validity.months() + "|" + validity.days() + "|" + validity.monthEnd() + "|")
                                .getBytes(StandardCharsets.UTF_8)));
        return HexFormat.of().formatHex(digest.digest(rest.getBytes(StandardCharsets.UTF_8)));
    }
}
