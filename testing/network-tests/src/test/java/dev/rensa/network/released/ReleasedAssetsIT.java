package dev.rensa.network.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.client.Rensa;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.receipt.ReceiptVerifier;
import dev.rensa.client.request.Operation;
import dev.rensa.client.view.Payment;
import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.LocalExplorer;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalNode;
import dev.rensa.network.cluster.LocalWallet;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The café of release 0.3 gives the same answers, switches to rules 3 under load, and refunds an earlier sale. */
class ReleasedAssetsIT {

    private static final ReleasedData RELEASED = new ReleasedData("0.3");
    private static final Duration BOUND = Duration.ofMinutes(2);
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Hanako's redemption of 120 POINT, from a lot that has expired since. */
    private static final String SALE = "38ab8bcbe356cb92a610950af57e39d62a6e07c3bbdde37e886926c8a342e3aa";

    @TempDir
    Path home;

    private LocalNetwork network;
    private LocalWallet wallet;
    private LocalExplorer explorer;
    private Rensa rensa;
    private ReleasedAnswers answers;

    @BeforeEach
    void prepare() throws IOException {
        // The clock of this network was moved ahead.
        network = RELEASED.validators(home, Map.of("rensa.lab.enabled", "true"));
        wallet = new LocalWallet(network, "wallet", Map.of());
        explorer = new LocalExplorer(network, "explorer", Map.of());
        answers = new ReleasedAnswers(RELEASED, network, wallet, explorer);
        rensa = Rensa.builder(wallet.url().toString())
                .apiKey(RELEASED.expected().path("adminKey").asText())
                .retryTime(BOUND)
                .build();
    }

    @AfterEach
    void stop() {
        rensa.close();
        explorer.close();
        wallet.close();
        network.close();
    }

    @Test
    void shouldSwitchToRules3AndRefundASaleFromBefore() throws IOException {
        network.start(network.nodes().size());
        wallet.start();
        explorer.start();
        wallet.awaitReady();
        explorer.awaitReady();
        RensaWallet cafe = wallet("cafe");
        assertThatThrownBy(() -> cafe.perform(Operation.refund("POINT", SALE)).send())
                .isInstanceOf(RefusalException.class)
                .hasMessageContaining("rules 3");

        // The payer has lost her card since the sale. Her first account is frozen.
        RensaWallet customer = wallet("hanako-2");
        switchWhileIssuing(cafe, customer);
        Payment refund = cafe.perform(Operation.refund("POINT", SALE).recipient(customer.address()))
                .sendAndWait(BOUND);

        network.awaitAgreement();
        assertRefunded(refund);
        answers.assertKept();
        ReceiptVerifier verifier = ReceiptVerifier.of(RELEASED.text("genesis.json"));
        assertThat(verifier.verify(RELEASED.text("receipt-asset.json")).operations())
                .hasSize(1);
        assertThat(verifier.verify(RELEASED.text("statement-proof.json")).statements())
                .hasSize(1);
        assertThat(verifier.verify(rensa.payments().receipt(refund.id())).operations())
                .anyMatch(it ->
                        it.kind().equals("refund") && it.json().text("sale").equals(SALE));
    }

    /** Each look at the rules adds an issue, so that some wait in the mempools during the switch. */
    private void switchWhileIssuing(RensaWallet cafe, RensaWallet customer) {
        Quantity before = customer.balance("POINT");
        List<Payment> issues = new ArrayList<>();
        List<LocalNode> unarmed = new ArrayList<>(network.nodes());
        await("the wallet has rules 3", () -> {
            issues.add(cafe.issue(Quantity.of(1, "POINT"), customer.address()).send());
            if (!unarmed.isEmpty()) {
                unarmed.removeLast().client().arm(3, false);
            }
            return rensa.status().json().number("rules") == 3;
        });
        issues.forEach(issue -> rensa.payments().awaitFinal(issue, BOUND));
        network.awaitAgreement();
        assertThat(customer.balance("POINT")).isEqualTo(before.plus(Quantity.of(issues.size(), "POINT")));
    }

    private void assertRefunded(Payment refund) throws IOException {
        JsonNode undone = JSON.readTree(answers.get("node", "/assets/POINT/reversals/" + SALE));
        assertThat(undone.path("refunded").asLong()).isEqualTo(120);
        String shop = JSON.readTree(answers.get("node", "/transactions/" + SALE))
                .at("/operations/0/recipient")
                .asText();
        LocalDate july = LocalDate.parse("2027-07-01");
        assertThat(rensa.assets().shop("POINT", shop, july, july.plusYears(100)).redeemed())
                .isEqualTo(Quantity.of(-120, "POINT"));
        await(
                "the explorer has the refund",
                () -> explorer.client().get("/api/index").path("height").asLong()
                        >= refund.height().orElseThrow());
        assertThat(answers.get("explorer", "/tx/" + refund.transactionId().orElseThrow()))
                .contains("/tx/" + SALE, shop);
    }

    private RensaWallet wallet(String label) throws IOException {
        return rensa.wallets()
                .get(RELEASED.expected().path("wallets").path(label).asText());
    }

    private void await(String what, BooleanSupplier condition) {
        Await.until(what, BOUND, network::summary, condition);
    }
}
