package dev.rensa.network.contract;

import dev.rensa.client.Rensa;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.request.NewWallet;
import dev.rensa.client.view.PaymentState;
import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.NodeProbe;
import dev.rensa.protocol.api.TransactionView;
import dev.rensa.protocol.transaction.Transaction;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/**
 * What the contract test can ask for, because it exists: values of parameters and fields by their names, and of bodies by their
 * media types. Only names stand here of which a service refuses all other values.
 */
final class KnownThings {

    private static final Duration SUBMITTED_BOUND = Duration.ofSeconds(30);

    /** More than two checkpoints, so that accounts can be proven. */
    private static final int BLOCKS = 250;

    private static final String WORDS = "abandon ".repeat(11) + "about";

    private final Map<String, List<?>> values = new HashMap<>();

    private KnownThings() {}

    /** Makes blocks and a payment; returns by the title of each document what its requests can name. */
    static Map<String, Map<String, List<?>>> make(
            LocalNetwork network, Rensa wallet, RensaWallet payer, String passphrase) {
        NodeProbe node = network.nodes().getFirst().client();
        RensaWallet shop = wallet.wallets().create(NewWallet.labelled("Shop"));
        node.mine(BLOCKS, payer.address());
        // The wallet may ask the other node for the payer's balance.
        network.awaitAgreement();
        String transfer = payer.pay(Coins.ofMon(1_000), shop.address())
                .fee(Coins.ZERO)
                .idempotencyKey("contract")
                .send()
                .id();
        Await.until(
                "the payment is submitted",
                SUBMITTED_BOUND,
                network::summary,
                () -> wallet.payments().get(transfer).state() == PaymentState.SUBMITTED);
        node.mine(1);
        TransactionView mined = node.transaction(
                        wallet.payments().get(transfer).transactionId().orElseThrow())
                .orElseThrow();
        String first = node.status().nodeKey();
        String second = network.nodes().getLast().client().status().nodeKey();
        List<String> accounts = List.of(payer.address(), shop.address());
        String bytes = HexFormat.of().formatHex(transaction(node, mined).toBytes());
        return Map.of(
                "Rensa node",
                accounts(accounts).with(List.of(mined.id()), "id").values,
                "Rensa wallet",
                accounts(accounts)
                        .with(List.of(payer.id()), "id")
                        .with(List.of(transfer), "transferId")
                        .with(List.of(passphrase), "former")
                        .with(List.of(WORDS), "mnemonic")
                        .with(List.of("recipient,amount\n" + shop.address() + ",1\n"), "text/csv")
                        .values,
                "Rensa explorer",
                accounts(accounts)
                        .with(List.of(mined.id()), "id", "last")
                        .with(List.of(String.valueOf(mined.block())), "hash")
                        .with(List.of(first), "a", "left", "honest", "node", "nodes")
                        .with(List.of(second), "b", "right", "attackers")
                        .with(List.of(bytes), "text/plain")
                        .values);
    }

    private static Transaction transaction(NodeProbe node, TransactionView mined) {
        return node.rawBlock(String.valueOf(mined.block())).transactions().stream()
                .filter(each -> each.id().toHex().equals(mined.id()))
                .findFirst()
                .orElseThrow();
    }

    private static KnownThings accounts(List<String> addresses) {
        return new KnownThings().with(addresses, "address", "addresses", "sender", "recipient", "recipients", "miner");
    }

    private KnownThings with(List<?> known, String... names) {
        for (String name : names) {
            values.put(name, known);
        }
        return this;
    }
}
