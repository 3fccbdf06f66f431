package dev.rensa.wallet.shop.sale.model;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.mnemonic.Mnemonic;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetOperation.Send;
import dev.rensa.wallet.key.TestWallets;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Pays invoices and payrolls in coins and points, and compares each answer with the ledger. */
final class Office {

    private static final String KEY_REUSED = "idempotency-key-reused";

    private static final List<PublicKey> STAFF = Stream.of("a1", "a2", "a3", "a4")
            .map(digits -> PublicKey.fromHex(digits.repeat(32)))
            .toList();
    private static final PublicKey STRANGER = PublicKey.fromHex("b1".repeat(32));

    final List<Payment> payments = new ArrayList<>();

    private final Town town;
    private final PublicKey bank;
    private final Set<Payment> watched = new LinkedHashSet<>();
    private PublicKey company;

    Office(Town town) {
        this.town = town;
        bank = town.issuer.key();
        company = bank;
    }

    /** Funds a new wallet, which pays from now on. Returns its recovery words. */
    Mnemonic openWallet() {
        TestWallets.Created created = town.service.createWallet(town.nextName("company"));
        company = created.wallet().accounts().getFirst().key();
        pay(bank, Payment.Kind.COINS, List.of(new Payment.Line(company, 10_000_000)));
        pay(town.issuer.key(), Payment.Kind.ISSUED_POINTS, List.of(new Payment.Line(company, 20_000)));
        settle();
        return created.mnemonic();
    }

    /** Requests a transfer or a payout. Amounts are often equal, so that only the key tells payments apart. */
    Payment pay() {
        Payment.Kind kind = town.oneIn(3) ? Payment.Kind.COINS : town.pick(List.of(Payment.Kind.values()));
        List<Payment.Line> lines = town.shuffled(STAFF).stream()
                .limit(town.pick(List.of(1, 1, 2, 3)))
                .map(recipient -> new Payment.Line(recipient, town.pick(List.of(10, 25))))
                .toList();
        return pay(kind == Payment.Kind.ISSUED_POINTS ? town.issuer.key() : company, kind, lines);
    }

    private Payment pay(PublicKey payer, Payment.Kind kind, List<Payment.Line> lines) {
        Payment payment = new Payment(town.nextName("invoice"), payer, kind, lines);
        payments.add(payment);
        send(payment);
        return payment;
    }

    void paySome() {
        for (int left = town.random.nextInt(1, 4); left > 0; left--) {
            pay();
        }
        settle();
    }

    /** An ordinary day, on which a request of any age comes again. */
    void payAndRepeat() {
        paySome();
        repeatOrAlter(town.pick(payments));
        settle();
    }

    List<Payment> after(int count) {
        return List.copyOf(payments.subList(count, payments.size()));
    }

    /** Sends a request with its own content, for the first time or again. */
    void send(Payment payment) {
        town.trace("pay", payment);
        Optional<String> refusal = request(payment);
        boolean isTaken = refusal.equals(Optional.of(KEY_REUSED)) && hasOtherContent(payment);
        town.require(BusinessRule.PAYMENT_ARRIVES, refusal.isEmpty() || isTaken, payment, "gets", refusal);
        watch(payment);
    }

    void repeatOrAlter(Payment payment) {
        if (!payment.wasFinal || town.oneIn(2)) {
            send(payment);
            return;
        }
        Payment other = new Payment(payment.key, payment.payer, payment.kind, altered(payment));
        town.trace("reuse the key for", other);
        Optional<String> refusal = request(other);
        boolean isNoticed = refusal.map(KEY_REUSED::equals).orElseGet(() -> hasOtherContent(payment));
        town.require(BusinessRule.USED_KEY_IS_REPORTED, isNoticed, other, "gets", refusal);
        watch(payment);
    }

    private List<Payment.Line> altered(Payment payment) {
        if (payment.isPayout() && town.oneIn(2)) {
            return payment.lines.reversed();
        }
        List<Payment.Line> lines = new ArrayList<>(payment.lines);
        int index = town.random.nextInt(lines.size());
        Payment.Line line = lines.get(index);
        lines.set(
                index,
                town.oneIn(2)
                        ? new Payment.Line(STRANGER, line.amount())
                        : new Payment.Line(line.recipient(), line.amount() + 1));
        return lines;
    }

    private Optional<String> request(Payment payment) {
        return town.refusalOf(() -> town.service.payments.request(payment, town.points));
    }

    void watch(Payment payment) {
        watched.add(payment);
    }

    /** Waits for the results of all requests, and checks them. */
    void settle() {
        BooleanSupplier haveEnded = () -> watched.stream()
                .flatMap(each -> town.service.payments.find(each).stream())
                .noneMatch(transfer -> transfer.state().isOpen());
        boolean isDone = haveEnded.getAsBoolean() || town.runUntil(haveEnded);
        town.require(BusinessRule.WORK_ENDS, isDone, "the wallet still works on", watched);
        watched.forEach(this::check);
        watched.clear();
    }

    void check(Payment payment) {
        List<Payment.Line> real = town.ledger.of(payment);
        List<Transfer> transfers = town.service.payments.find(payment);
        List<String> states = transfers.stream()
                .map(each -> each.state() + " " + each.reasonCode())
                .toList();
        Object[] facts = {payment, "is", states, "and has paid", real};
        town.trace(facts);
        boolean isOnce = payment.lines.containsAll(real) && Set.copyOf(real).size() == real.size();
        town.require(BusinessRule.KEY_PAYS_ONCE, isOnce, facts);
        town.require(
                payment.wasFinal ? BusinessRule.FINAL_STAYS_PAID : BusinessRule.PAYMENT_ARRIVES,
                real.containsAll(payment.lines) || (payment.mayFail && !payment.wasFinal),
                facts);
        List<Transfer> unpaid = transfers.stream()
                .filter(each -> each.state() != TransferState.FINAL)
                .toList();
        List<Payment.Line> reported = linesOf(
                transfers.stream().filter(each -> !unpaid.contains(each)).toList());
        town.require(BusinessRule.SUCCESS_MEANS_PAID, real.containsAll(reported), facts);
        if (hasOtherContent(payment)) {
            boolean isNamed = unpaid.stream().anyMatch(each -> KEY_REUSED.equals(each.reasonCode()));
            town.require(BusinessRule.USED_KEY_IS_REPORTED, isNamed, facts);
        } else {
            town.require(BusinessRule.FAILURE_MEANS_UNPAID, Collections.disjoint(real, linesOf(unpaid)), facts);
            payment.wasFinal |= reported.equals(payment.lines);
        }
    }

    /** A wallet that had forgotten the key may have queued another request under it. */
    private boolean hasOtherContent(Payment payment) {
        List<Payment.Line> stored = linesOf(town.service.payments.find(payment));
        return !stored.isEmpty() && !stored.equals(payment.lines);
    }

    private static List<Payment.Line> linesOf(List<Transfer> transfers) {
        return transfers.stream()
                .flatMap(transfer -> switch (transfer.order()) {
                    case Order.Coins it ->
                        Stream.of(new Payment.Line(it.recipient(), it.amount().mon()));
                    case Order.Assets it -> it.operations().requested().stream().map(Office::lineOf);
                })
                .toList();
    }

    private static Payment.Line lineOf(AssetOperation operation) {
        return switch (operation) {
            case Issue it -> new Payment.Line(it.recipient(), it.amount());
            case Send it -> new Payment.Line(it.recipient(), it.amount());
            default -> throw new IllegalArgumentException("the office never requests " + operation);
        };
    }
}
