package dev.rensa.wallet.api.payment;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.transaction.TransferBody;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.wallet.api.common.Presenter;
import dev.rensa.wallet.asset.Obstacle;
import dev.rensa.wallet.asset.OperationList;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.OutsideIssuer;
import dev.rensa.wallet.fixture.TestClock;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.node.NodesPolicy;
import dev.rensa.wallet.node.OwnNodes;
import dev.rensa.wallet.transfer.FollowedBlock;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.RequestNote;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferEvent;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferState;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A view is built by position, so every field here has a value that no other field of its type has. */
class TransferPresenterTest {

    private static final PrivateKey KEY = PrivateKey.of(HexFormat.of().parseHex("07".repeat(32)));
    private static final PublicKey SENDER = KEY.publicKey();
    private static final PublicKey SHOP = PublicKey.fromHex("22".repeat(32));
    private static final BlockHash BLOCK = BlockHash.fromHex("33".repeat(32));
    private static final TransferId ID = new TransferId("the-id");

    private final FakeChain chain = FakeChain.development();
    private final ObjectMapper json = new ObjectMapper();

    @Test
    void shouldPutEachValueOfCoinsIntoItsField() throws IOException {
        Order order = new Order.Coins(SHOP, Amount.ofMon(150_000_000), Amount.ofMon(11), 900, "tea", 7_000);
        Transaction cancellation = new TransferBody(1, SENDER, 5, SENDER, Amount.ofMon(1), Amount.ofMon(13), 901, "")
                .sign(KEY, chain.network(), new byte[32]);

        assertThat(view(Transfer.PAYMENT, order, cancellation, List.of()))
                .isEqualTo(expected(cancellation, """
                "recipient": "%s", "amount": 150000000, "coins": "1.5", "validUntil": 900, "expiresAtMillis": 7000,
                    "validUntilMillis": 7000, "symbol": "RNS", "quantity": "1.5",
                "kind": "payment", "cancelling": true""".formatted(address(SHOP))));
    }

    @Test
    void shouldShowAssetsAsNoCoins() throws IOException {
        AssetDefinition points = OutsideIssuer.definition(SENDER, "POINT");
        AssetOperation paid = new AssetOperation.Send(points.id(), SHOP, Day.NEVER, 21, "paid");
        AssetOperation frozen = new AssetOperation.Send(points.id(), SHOP, Day.NEVER, 22, "frozen");
        OperationList lines = OperationList.of(Map.of(points.id(), points), List.of(paid, frozen), 8_000)
                .asLinesFrom(50);
        Transaction signed = new AssetBody(1, SENDER, 5, Amount.ofMon(13), 8_001, List.of(paid))
                .sign(KEY, chain.network(), new byte[32]);

        ObjectNode view = view(
                Transfer.ASSETS,
                new Order.Assets(lines, Amount.ofMon(11), "tea"),
                signed,
                List.of(new Obstacle(1, RejectionReason.ACCOUNT_FROZEN, "it is frozen")));

        assertThat(view.remove("operations").findValuesAsText("memo")).containsExactly("paid");
        assertThat(view.remove("leftOut").findValuesAsText("memo")).containsExactly("frozen");
        assertThat(view).isEqualTo(expected(signed, """
                "recipient": "%s", "amount": 0, "coins": "0", "validUntil": 0, "validUntilMillis": 8000,
                "symbol": "POINT", "asset": "%s", "quantity": "21",
            "kind": "assets", "cancelling": false""".formatted(
                        address(SHOP), points.id().toHex())));
    }

    private JsonNode expected(Transaction signed, String more) throws IOException {
        return json.readTree("""
                {"id": "the-id", "walletId": "till", "account": 3, "network": "%s", "sender": "%s", "fee": 11,
                 "offeredFee": 13, "memo": "tea", "state": "mined", "formerChain": false, "idempotencyKey": "the-key",
                 "nonce": 5, "transactionId": "%s", "height": 40, "block": "%s", "confirmations": 8,
                 "reference": "the reference", "metadata": {"room": "12"}, "traceId": "the-trace",
             "reasonCode": "the-code", "reason": "the reason", "createdAtMillis": 1000, "updatedAtMillis": 2000,
                 "history": [{"version": 4, "atMillis": 1500, "state": "signed", "actor": "aiko", "cause": "the cause"}],
                 %s}""".formatted(
                        chain.network().toHex(), address(SENDER), signed.id().toHex(), BLOCK.toHex(), more));
    }

    private ObjectNode view(String kind, Order order, Transaction signed, List<Obstacle> obstacles) throws IOException {
        Nodes nodes = new Nodes(
                () -> List.of(new FakeNode("a", chain)),
                new NodesPolicy(false, null, OwnNodes.FIRST, false),
                new TestClock());
        nodes.refresh();
        Transfer transfer = new Transfer(
                ID,
                new Transfer.Payer(chain.network(), new WalletId("till"), 3, SENDER),
                new Transfer.Request(
                        kind,
                        order,
                        "the-key",
                        "the-hash",
                        null,
                        1_000,
                        new RequestNote("the reference", Map.of("room", "12"), "the-trace")),
                new Transfer.Status(TransferState.MINED, 6, 2_000, new Transfer.Reason("the-code", "the reason"), 0),
                new Transfer.Signing(5L, signed, List.of(), obstacles),
                new FollowedBlock(40, BLOCK));
        TransferEvent step = new TransferEvent(ID, 4, 1_500, TransferState.SIGNED, "aiko", "the cause");
        TransferPresenter presenter =
                new TransferPresenter(new Presenter(nodes, "rns", () -> 47, () -> 0), _ -> Optional.empty());
        return json.readValue(json.writeValueAsString(presenter.transfer(transfer, List.of(step))), ObjectNode.class);
    }

    private static String address(PublicKey key) {
        return new Address("rns", key).toString();
    }
}
