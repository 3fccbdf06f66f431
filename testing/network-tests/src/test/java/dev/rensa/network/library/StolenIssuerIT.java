package dev.rensa.network.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.rensa.client.PaymentOrder;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.error.RefusalReason;
import dev.rensa.client.request.NewAsset;
import dev.rensa.client.request.Operation;
import dev.rensa.client.view.AssetReport;
import dev.rensa.junit.RensaNetwork;
import dev.rensa.junit.RensaTest;
import dev.rensa.network.cluster.RensaScript;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The drill of docs/build/assets.md: a thief uses the issuer's key, and the guardian's words recover the asset. */
@ExtendWith(LibraryIT.ThisCheckout.class)
@RensaTest
@Tag("long")
class StolenIssuerIT {

    private final RensaNetwork network = RensaNetwork.shared();
    private final RensaScript commandLine =
            RensaScript.at(Path.of(System.getProperty("rensa.root"), "cli/target/rensa-cli/rensa"));

    @Test
    void shouldRecoverAnAssetWithoutCoinsAndRefundASaleOfTheFormerIssuerOnce(RensaWallet cafe, @TempDir Path folder) {
        String points = network.newSymbol("POINT");
        String words = folder.resolve("words").toString();
        RensaWallet hanako = network.newWallet("hanako");
        RensaWallet thief = network.newWallet("thief");
        RensaWallet heir = network.newWallet("heir");
        String guardian = run("guardian", "create", "--save-words", words)
                .lines()
                .filter(line -> line.startsWith("rns1"))
                .findFirst()
                .orElseThrow();
        cafe.perform(
                        Operation.define(NewAsset.of(points, "Points").controllable()),
                        Operation.appoint(points, guardian),
                        Operation.issue(Quantity.of(500, points), hanako.address()))
                .sendAndWait();
        String sale = hanako.redeem(Quantity.of(120, points), cafe.address())
                .sendAndWait()
                .transactionId()
                .orElseThrow();
        cafe.perform(
                        Operation.refund(Quantity.of(20, points), sale),
                        Operation.issue(Quantity.of(9_000, points), thief.address()),
                        Operation.handOver(points, thief.address()))
                .sendAndWait();
        assertThat(refusalOf(thief.perform(Operation.appoint(points, cafe.address()))))
                .isEqualTo(RefusalReason.NOT_GUARDIAN);

        run(
                "guardian",
                "hand-over",
                points,
                "--to",
                heir.address(),
                "--words",
                words,
                "--yes",
                "--node-url",
                network.nodeUrl().toString());

        assertThat(refusalOf(thief.issue(Quantity.of(1, points), thief.address())))
                .isEqualTo(RefusalReason.NOT_ISSUER);
        assertThat(refusalOf(heir.perform(Operation.refund(points, sale)))).isEqualTo(RefusalReason.REFUND_ABOVE_SALE);
        heir.perform(
                        Operation.revokeForever(Quantity.of(9_000, points), thief.address()),
                        Operation.refund(Quantity.of(70, points), sale))
                .sendAndWait();
        LocalDate today = network.client().assets().get(points).today();
        AssetReport report = network.client().assets().statement(points, today.minusDays(1), today);
        assertThat(report.issued()).isEqualTo(Quantity.of(500, points));
        assertThat(report.shops()).containsExactly(Map.entry(cafe.address(), Quantity.of(30, points)));
        assertThat(hanako.balance(points)).isEqualTo(Quantity.of(470, points));
    }

    private String run(String... arguments) {
        RensaScript.Outcome outcome = commandLine.run(arguments);
        assertThat(outcome.exitCode()).as(outcome.output()).isZero();
        return outcome.output();
    }

    private static RefusalReason refusalOf(PaymentOrder order) {
        return catchThrowableOfType(RefusalException.class, order::send).reason();
    }
}
