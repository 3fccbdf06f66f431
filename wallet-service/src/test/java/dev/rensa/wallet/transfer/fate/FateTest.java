package dev.rensa.wallet.transfer.fate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.wallet.asset.Obstacle;
import dev.rensa.wallet.asset.OperationList;
import dev.rensa.wallet.fixture.FakeProofs;
import dev.rensa.wallet.fixture.OutsideIssuer;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.transfer.FollowedBlock;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferEvent;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferRequest;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.step.StepKind;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The table of verdicts. Each row holds for coins and for points, unless it names one of them. */
class FateTest {

    private static final PrivateKey KEY = FakeProofs.VALIDATOR;
    private static final PublicKey OTHER = PublicKey.fromHex("11".repeat(32));
    private static final BlockHash NETWORK = BlockHash.fromHex("22".repeat(32));
    private static final AssetDefinition POINTS = OutsideIssuer.definition(KEY.publicKey(), "POINT");
    private static final long EXPIRY = 1_000;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # finding   | forgotten | facts                          | verdict
            due         | NONE      | unsigned                       | Sign
            due         | SIGNED    | unsigned                       | Adopt
            due         | UNDECIDED | unsigned                       | Keep
            due         | KEY_USED  | unsigned                       | failed idempotency-key-reused frees
            due         | REGROUPED | unsigned                       | failed ended-before frees
            cancelled   | NONE      | unsigned past                  | failed cancelled frees
            cancelled   | NONE      | unsigned                       | Keep
            cancelled   | SIGNED    | unsigned past                  | Adopt
            cancelled   | UNDECIDED | unsigned past                  | Keep
            in-block    | UNDECIDED | -                              | Mined
            in-block    | SIGNED    | cancelling                     | Mined
            used        | NONE      | past                           | replaced nonce-used
            used        | NONE      | -                              | Keep
            used        | SIGNED    | past                           | Adopt
            used        | UNDECIDED | past                           | Keep
            used        | KEY_USED  | past                           | failed idempotency-key-reused
            used        | NONE      | past was-final                 | replaced payment-lost
            used        | NONE      | past cancelling                | replaced cancelled
            used        | NONE      | past cancelling found-ended    | failed ended-before
            used        | NONE      | past cancelling frozen points  | failed account-frozen
            used        | NONE      | past cancelling late coins     | expired expired
            used        | NONE      | past cancelling late by-client | replaced cancelled
            used        | NONE      | cancelling                     | Keep
            used        | NONE      | cancelling by-itself           | replaced cancelled
            hidden      | NONE      | past                           | Hold
            deadline    | NONE      | own-node                       | expired expired frees
            deadline    | NONE      | past all-blocks                | expired expired frees
            deadline    | NONE      | all-blocks                     | Keep
            deadline    | NONE      | past                           | Keep
            deadline    | SIGNED    | past own-node                  | Adopt
            deadline    | UNDECIDED | past own-node                  | Keep
            deadline    | NONE      | own-node was-final             | Keep
            deadline    | NONE      | own-node was-final cancelling  | expired payment-lost frees
            unsignable  | UNDECIDED | unsigned                       | failed key-unavailable frees
            of-other    | NONE      | -                              | replaced nonce-used
            of-other    | NONE      | was-final                      | replaced payment-lost
            reset       | NONE      | was-final                      | failed network-reset frees
            returned    | NONE      | was-final                      | replaced payment-lost
            """)
    void shouldDecide(String finding, String forgotten, String words, String verdict) {
        Set<String> facts = Set.of(words.split(" "));
        Order coins = new Order.Coins(OTHER, Amount.ofMon(5), Amount.ZERO, 0, "", EXPIRY);
        List<AssetOperation> issue = List.of(new Issue(POINTS.id(), OTHER, Day.NEVER, 5, ""));
        Order points = new Order.Assets(OperationList.of(Map.of(POINTS.id(), POINTS), issue, EXPIRY), Amount.ZERO, "");

        for (Order order :
                List.of(facts.contains("points") ? points : coins, facts.contains("coins") ? coins : points)) {
            Evidence evidence = new Evidence(
                    transfer(order, facts),
                    finding(finding, order, facts),
                    forgotten.equals("SIGNED")
                            ? new ForgottenMatch.Signed(sign(order))
                            : ForgottenMatch.Other.valueOf(forgotten),
                    facts.contains("past"),
                    facts.contains("was-final"),
                    steps(facts),
                    facts.contains("late") ? EXPIRY + 1 : 0);

            assertThat(describe(Fate.decide(evidence))).as("%s", order).isEqualTo(verdict);
        }
    }

    private static Finding finding(String name, Order order, Set<String> facts) {
        return switch (name) {
            case "due" -> new Finding.Due();
            case "cancelled" -> new Finding.Cancelled();
            case "in-block" -> new Finding.InBlock(sign(order), new FollowedBlock(1, NETWORK));
            case "used" -> new Finding.NonceUsed(facts.contains("by-itself"));
            case "hidden" -> new Finding.NonceHidden();
            case "deadline" -> new Finding.DeadlinePassed(9, facts.contains("all-blocks"), facts.contains("own-node"));
            case "unsignable" -> new Finding.Unsignable("key-unavailable", "");
            case "of-other" -> new Finding.NonceOfOther(new TransferId("other"));
            case "reset" -> new Finding.NetworkReset();
            case "returned" -> new Finding.MissingAfterReturn();
            default -> throw new IllegalArgumentException(name);
        };
    }

    private static Transfer transfer(Order order, Set<String> facts) {
        Account from = new Account(new WalletId("w"), 0, KEY.publicKey(), 0, null);
        Transfer transfer = Transfer.requested(
                new TransferId("t"), new TransferRequest(NETWORK, from, order, "k", "", "client"), Transfer.PAYMENT, 0);
        if (!facts.contains("unsigned")) {
            transfer = transfer.signed(sign(order), 0);
        }
        if (facts.contains("cancelling")) {
            transfer = transfer.signed(sign(order.cancelling(from.key(), Amount.ZERO)), 0);
        }
        return facts.contains("frozen")
                ? transfer.withObstacles(List.of(new Obstacle(0, RejectionReason.ACCOUNT_FROZEN, "frozen")))
                : transfer;
    }

    private static List<TransferEvent> steps(Set<String> facts) {
        return Map.of("by-client", StepKind.CANCELLED_BY_CLIENT, "found-ended", StepKind.FOUND_ENDED)
                .entrySet()
                .stream()
                .filter(each -> facts.contains(each.getKey()))
                .map(each -> new TransferEvent(
                        new TransferId("t"),
                        1,
                        0,
                        TransferState.SIGNED,
                        "wallet",
                        each.getValue().cause("x")))
                .toList();
    }

    private static Transaction sign(Order order) {
        return order.toBody(Genesis.networkId(NETWORK), KEY.publicKey(), 0).sign(KEY, NETWORK, new byte[32]);
    }

    private static String describe(Verdict verdict) {
        return verdict instanceof Verdict.End end
                ? end.state().code() + " " + end.code() + (end.freesNonce() ? " frees" : "")
                : verdict.getClass().getSimpleName();
    }
}
