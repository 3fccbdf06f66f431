package dev.rensa.network.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rensa.client.Rensa;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.receipt.ReceiptVerifier;
import dev.rensa.client.request.NewAsset;
import dev.rensa.client.view.Payment;
import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalNode;
import dev.rensa.network.cluster.LocalService;
import dev.rensa.network.cluster.LocalWallet;
import dev.rensa.protocol.api.ValidatorsView;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;

/** A shop pays without a pause on a released quorum network, while the operators change that network. */
final class UpgradeStory implements AutoCloseable {

    private static final Duration BOUND = Duration.ofMinutes(2);
    private static final Duration PAYMENT_INTERVAL = Duration.ofMillis(50);

    private final ReleasedData released;
    private final LocalNetwork network;
    private final Rensa rensa;
    private final RensaWallet treasury;
    private final RensaWallet issuer;
    private final JsonNode customer;
    private final List<Payment> payments = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> paying;
    private volatile boolean isOver;

    UpgradeStory(ReleasedData released, LocalNetwork network, LocalWallet wallet) throws IOException {
        this.released = released;
        this.network = network;
        this.rensa = Rensa.builder(wallet.url().toString())
                .apiKey(LocalService.ADMIN_KEY)
                .retryTime(BOUND)
                .build();
        this.treasury =
                rensa.wallets().get(released.expected().at("/wallets/0/id").asText());
        this.issuer =
                rensa.wallets().get(released.expected().at("/wallets/3/id").asText());
        this.customer = released.expected().at("/wallets/1");
        this.paying = CompletableFuture.runAsync(() -> Await.until(
                "the story is over", Duration.ofMinutes(20), PAYMENT_INTERVAL, network::summary, this::payOnce));
    }

    private boolean payOnce() {
        payments.add(treasury.pay(Coins.ofMon(1), address()).send());
        return isOver;
    }

    /** Waits until a payment that is accepted from now on is final. */
    private void awaitProgress() {
        int before = payments.size();
        await("a new payment is final", () -> {
            if (paying.isDone()) {
                paying.join();
            }
            return payments.size() > before
                    && rensa.payments().get(payments.get(before).id()).isFinal();
        });
    }

    /** Arms one validator after the other, uses an asset, and checks that every payment was made once. */
    void switchTheRules() throws IOException {
        List<LocalNode> nodes = network.nodes();
        NewAsset point = NewAsset.of("POINT", "Points");
        nodes.subList(1, nodes.size()).forEach(node -> node.client().arm(2, false));
        await("the others are armed", () -> rules(nodes.getFirst()).armed().size() == nodes.size() - 1);
        awaitProgress();
        assertThat(nodes).allMatch(node -> rules(node).current() == 1);
        assertThatThrownBy(() -> issuer.define(point).send()).isInstanceOf(RefusalException.class);

        nodes.getFirst().client().arm(2, false);

        await(
                "all nodes have rules 2",
                () -> nodes.stream().allMatch(node -> rules(node).current() == 2));
        await("the wallet knows it", () -> rensa.status().json().toJson().contains("\"rules\":2"));
        issuer.define(point).sendAndWait(BOUND);
        Payment issue = issuer.issue(Quantity.of(500, "POINT"), address()).sendAndWait(BOUND);
        assertEachPaidOnce();
        assertReceipts(List.of(payments.getFirst(), payments.getLast(), issue));
    }

    private void assertEachPaidOnce() {
        isOver = true;
        paying.join();
        payments.forEach(payment -> rensa.payments().awaitFinal(payment, BOUND));
        network.awaitAgreement();
        assertThat(network.nodes())
                .extracting(node -> node.client().account(address()).balance())
                .containsOnly(customer.path("balance").asLong() + payments.size());
        System.out.println(payments.size() + " payments were made during the upgrade");
    }

    /** A node still writes the released receipts, and the released genesis proves the new ones. */
    private void assertReceipts(List<Payment> newer) throws IOException {
        ReceiptVerifier verifier = ReceiptVerifier.of(released.text("genesis.json"));
        for (String file : List.of("receipt-epoch-0.json", "receipt-epoch-1.json")) {
            var proven = verifier.verify(released.text(file));
            byte[] again = network.nodes().getFirst().client().receipt(proven.transactionId());
            assertThat(verifier.verify(new String(again, StandardCharsets.UTF_8))
                            .block())
                    .isEqualTo(proven.block());
        }
        for (Payment payment : newer) {
            assertThat(verifier.verify(rensa.payments().receipt(payment.id())).sender())
                    .isEqualTo(payment.sender());
        }
    }

    private String address() {
        return customer.path("address").asText();
    }

    private static ValidatorsView.RulesView rules(LocalNode node) {
        return node.client().validators().rules();
    }

    private void await(String what, BooleanSupplier condition) {
        Await.until(what, BOUND, network::summary, condition);
    }

    @Override
    public void close() {
        isOver = true;
        rensa.close();
    }
}
