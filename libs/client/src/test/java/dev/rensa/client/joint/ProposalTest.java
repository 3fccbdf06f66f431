package dev.rensa.client.joint;

import static dev.rensa.client.joint.Treasury.signed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.rensa.client.amount.Coins;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.error.JointException;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.request.NewAsset;
import dev.rensa.client.request.Operation;
import dev.rensa.fixture.Patience;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetFlag;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.joint.Ecdsa;
import dev.rensa.protocol.mnemonic.AccountPath;
import dev.rensa.protocol.mnemonic.Mnemonic;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.OperationKind;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.transaction.TransferBody;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** The protocol's own classes say which bytes are right. */
class ProposalTest {

    private static final LocalDate DAY = LocalDate.of(2030, 3, 31);

    private final Treasury treasury = new Treasury();
    private final JointAccount account = treasury.account;
    private final String prefix = account.genesis().text("addressPrefix");
    private final PublicKey own = Address.parse(account.address(), prefix).key();
    private final PublicKey other = Treasury.KEYS.get(3).publicKey();
    private final String payee = new Address(prefix, other).toString();
    private final Proposal payment = treasury.propose().fee(Coins.of("0.5")).pay(Coins.of("1200.5"), payee, "rent");

    @Test
    void shouldPayWithAnyTwoSignersAndDropASurplusSignature() {
        TransferBody body = TransferBody.of(
                        Genesis.networkId(treasury.network), own, 0, other, Amount.ofCoins("1200.5"))
                .withFee(Amount.ofCoins("0.5"))
                .withMemo("rent");
        assertThat(payment.digest()).isEqualTo(body.jointDigest(treasury.network));

        for (int[] signers : new int[][] {{0, 1}, {2, 0}, {1, 2}, {2, 1, 0}}) {
            Proposal passedOn = Proposal.parse(account, signed(payment, signers).toJson());
            assertThat(decode(passedOn).isSignedFor(treasury.network)).isTrue();
        }
        assertThat(signed(payment, 0).combine(signed(payment, 2)).missing()).isZero();
        assertThat(code(() -> signed(payment, 1, 1).transaction())).isEqualTo("too-few-signatures");
        assertThat(payment.describe())
                .containsSubsequence(
                        "  hash      " + treasury.network,
                        "account     " + account.address(),
                        "PAY         1,200.5 " + account.genesis().text("coinSymbol"),
                        "  to        " + payee,
                        "  memo      \"rent\"",
                        "fee         0.5 " + account.genesis().text("coinSymbol"));
    }

    @Test
    void shouldWriteAndShowEachOperationAndSpendTheLotsThatExpireFirst() {
        AssetDefinition definition = new AssetDefinition(
                own, "PT", "Points", 2, -300, 900_000, Set.of(AssetFlag.TRANSFERABLE, AssetFlag.CONTROLLABLE));
        AssetId id = definition.id();

        Proposal proposal = treasury.propose()
                .perform(
                        Operation.define(NewAsset.of("PT", "Points")
                                .decimals(2)
                                .offset(ZoneOffset.ofHours(-5))
                                .cap("9000")
                                .controllable()),
                        Operation.issue(Quantity.of(3, "PT"), payee, DAY).memo("m"),
                        Operation.issueForever(Quantity.of(5, "PT"), account.address()),
                        Operation.issue(Quantity.of(1, "PT"), account.address(), DAY),
                        Operation.transfer(Quantity.of("1.5", "PT"), payee),
                        Operation.redeem(Quantity.of(1, "PT"), payee),
                        Operation.admit("PT", payee),
                        Operation.freeze("PT", payee),
                        Operation.unfreeze("PT", payee),
                        Operation.reclaimAll("PT", payee, account.address()),
                        Operation.revokeForever(Quantity.of(2, "PT"), account.address()),
                        Operation.appoint("PT", payee),
                        Operation.handOver("PT", payee));

        assertThat(operations(proposal))
                .containsExactly(
                        new AssetOperation.Define(definition, ""),
                        new AssetOperation.Issue(id, other, Day.of(DAY), 300, "m"),
                        new AssetOperation.Issue(id, own, Day.NEVER, 500, ""),
                        new AssetOperation.Issue(id, own, Day.of(DAY), 100, ""),
                        new AssetOperation.Send(id, other, Day.of(DAY), 100, ""),
                        new AssetOperation.Send(id, other, Day.NEVER, 50, ""),
                        new AssetOperation.Redeem(id, other, Day.NEVER, 100, ""),
                        new AssetOperation.SetStanding(OperationKind.ADMIT, id, other, ""),
                        new AssetOperation.SetStanding(OperationKind.FREEZE, id, other, ""),
                        new AssetOperation.SetStanding(OperationKind.UNFREEZE, id, other, ""),
                        new AssetOperation.Reclaim(id, other, own, Day.of(DAY), 400, ""),
                        new AssetOperation.Reclaim(id, other, own, Day.NEVER, 50, ""),
                        new AssetOperation.Revoke(id, own, TransactionId.ZERO, Day.NEVER, 200, ""),
                        new AssetOperation.Appoint(id, other, ""),
                        new AssetOperation.HandOver(id, other, ""));
        assertThat(proposal.describe())
                .containsSubsequence(
                        "  cap       9,000",
                        "ISSUE       3 PT",
                        "  last day  2030-03-31",
                        "PAY         0.5 PT",
                        "RECLAIM     4 PT",
                        "  from      " + payee,
                        "  to        " + account.address() + " (this account)",
                        "HAND OVER   PT; its present issuer loses all rights",
                        "IN ALL      15 operations; read each of them");

        // Two decimals become four, so that 3 PT would read as 0.03.
        String changed = proposal.toJson().replaceFirst("(\"definitions\":\\[\"\\w+506f696e7473)02", "$104");
        assertThat(code(() -> Proposal.parse(account, changed))).isEqualTo("invalid-proposal");
    }

    @Test
    void shouldSpendTheValidLotsOfTheLedgerAndALotOfAnEarlierProposal() {
        AssetId id = pointsAtTheNode(true);
        Operation later = Operation.transfer(Quantity.of(700, "PT"), payee).lot(DAY.plusDays(1));

        assertThat(operations(treasury.propose().perform(Operation.transfer(Quantity.of(150, "PT"), payee))))
                .containsExactly(
                        new AssetOperation.Send(id, other, Day.of(DAY), 100, ""),
                        new AssetOperation.Send(id, other, Day.NEVER, 50, ""));
        assertThat(code(() -> treasury.propose().perform(later))).isEqualTo("insufficient-funds");
        assertThat(operations(treasury.propose().nonce(1).perform(later)))
                .containsExactly(new AssetOperation.Send(id, other, Day.of(DAY.plusDays(1)), 700, ""));
    }

    @Test
    void shouldRefuseATransferThatTheLedgerWouldRefuse() {
        pointsAtTheNode(true);
        assertThatThrownBy(() -> treasury.propose()
                        .perform(
                                Operation.redeem(Quantity.of(1, "PT"), payee),
                                Operation.transfer(Quantity.of(0, "PT"), payee)))
                .hasMessage("the amount must be above 0");

        pointsAtTheNode(false);
        assertThat(code(() -> treasury.propose().perform(Operation.transfer(Quantity.of(1, "PT"), payee))))
                .isEqualTo("not-transferable");
    }

    @Test
    void shouldRefuseAnOperationThatItCannotShow() {
        AssetDefinition definition = new AssetDefinition(own, "PT", "Points", 0, 0, 0, Set.of());
        AssetBody body = AssetBody.of(
                Genesis.networkId(treasury.network),
                own,
                0,
                List.of(new AssetOperation.Clear(definition.id(), other, Day.of(DAY), "")));
        String single = HexFormat.of()
                .formatHex(body.sign(Treasury.KEYS.get(0), treasury.network, new byte[32])
                        .toBytes());
        String unsigned = "04" + single.substring(2, single.length() - 128);

        assertThatThrownBy(() ->
                        new Proposal(account, unsigned, List.of(HexFormat.of().formatHex(definition.toBytes()))))
                .hasMessageContaining("cannot show its operation clear");
    }

    @Test
    void shouldLetNoMemoPassForALine() {
        String memo = "a\"\n\r\u001b[2A\u202e\u2028\u0085e\u0301\u0301\u0301" + " ".repeat(150) + "PAY         1 RNS";

        List<String> lines = treasury.propose().pay(Coins.of(9), payee, memo).describe();

        assertThat(lines.stream().filter(line -> !line.startsWith("  memo")))
                .hasSameSizeAs(treasury.propose().pay(Coins.of(9), payee, "").describe());
        assertThat(lines.stream().filter(line -> line.startsWith("  memo")))
                .hasSizeGreaterThan(3)
                .allSatisfy(line -> assertThat(line)
                        .matches("  memo {6}\"[ !#-~\u0301]{1,60}\"")
                        .doesNotContain("\u0301".repeat(3)));
    }

    @Test
    void shouldRefuseEachCutOrChangedFile() {
        String bare = payment.toJson();
        for (int at = 0; at < bare.length(); at++) {
            String cut = bare.substring(0, at);
            String changed = cut + (bare.charAt(at) == '0' ? '1' : '0') + bare.substring(at + 1);
            assertThat(code(() -> Proposal.parse(account, cut))).isEqualTo("invalid-proposal");
            assertThat(code(() -> Proposal.parse(account, changed))).isEqualTo("invalid-proposal");
        }
        Proposal dearer = treasury.propose().pay(Coins.of(9_000), payee, "rent");
        JsonObject borrowed = JsonObject.parse(signed(payment, 0).toJson()).object("signatures");
        for (JsonObject file : List.of(
                JsonObject.parse(dearer.toJson()).with("signatures", borrowed),
                JsonObject.parse(dearer.toJson()).with("description", "1 coin"))) {
            assertThat(code(() -> Proposal.parse(account, file.toJson()))).isEqualTo("invalid-proposal");
        }
        assertThat(code(() -> payment.combine(dearer))).isEqualTo("other-proposal");
        assertThat(code(() -> signed(payment, 3))).isEqualTo("not-a-signer");
        assertThat(code(() -> JointAccount.parse(account.toJson().replace("\"required\":2", "\"required\":1"))))
                .isEqualTo("invalid-account");
    }

    @Test
    void shouldReadAProposalWhoseLinesAnEmailHasBroken() {
        String file = signed(payment, 0).toJson();

        assertThat(Proposal.parse(account, file.replaceAll(".{76}", "$0\r\n")).toJson())
                .isEqualTo(file);
    }

    @Test
    void shouldNameWhatAnEmailHasDoneToAFile() {
        Map<String, UnaryOperator<String>> damages = Map.of(
                "begin with >", file -> "Ann wrote:\n> " + file.replaceAll(".{76}", "$0\r\n> "),
                "typographic", file -> file.replaceAll("\"([^\"]*)\"", "“$1”"),
                "stands before", file -> "Dear Bob,\n\n" + file + "\n\nAnn",
                "stands after", file -> file + "\n-- \nAnn",
                "is cut", file -> file.substring(0, file.length() - 1),
                "is empty", file -> "\r\n");

        damages.forEach((cause, damage) -> {
            assertThatThrownBy(() -> Proposal.parse(account, damage.apply(payment.toJson())))
                    .hasMessageContaining(cause);
            assertThatThrownBy(() -> JointAccount.parse(damage.apply(account.toJson())))
                    .hasMessageContaining(cause);
        });
    }

    @Test
    void shouldCallNeitherASentenceNorACutSignatureWrong() {
        String sentence = "Error: the key service has refused the request of this user.\n";
        String cut = "30440220" + "11".repeat(32) + "0220" + "22".repeat(12);

        for (String text : List.of(sentence, cut)) {
            assertThat(code(() -> payment.withSignature(text.getBytes(StandardCharsets.UTF_8))))
                    .isEqualTo("unreadable-signature");
        }
    }

    @Test
    void shouldRefuseAProposalOfANetworkWithTheSameNameOrOfAnotherAccount() {
        JointAccount twin = JointAccount.create(
                account.genesis().with("timestampMillis", 1L).toJson(), Treasury.POLICY);
        JointAccount stranger = JointAccount.create(treasury.genesis, new JointPolicy(3, Treasury.POLICY.signers()));

        assertThat(code(() -> Proposal.parse(twin, payment.toJson()))).isEqualTo("wrong-network");
        assertThat(code(() -> treasury.ledger.propose(twin))).isEqualTo("wrong-network");
        assertThat(code(() -> Proposal.parse(stranger, payment.toJson()))).isEqualTo("wrong-account");
    }

    @Test
    void shouldCreateNoAccountThatCouldNotSpend() {
        String earlier = Treasury.vector("assets/genesis.json");
        String mined = account.genesis().with("quorum", null).toJson();
        String tiny = account.genesis().with("maxBlockBytes", 300).toJson();
        Signer first = Treasury.signer(0);
        Signer negative = new Signer(
                "n", (first.key().startsWith("02") ? "03" : "02") + first.key().substring(2));

        assertThat(code(() -> JointAccount.create(earlier, Treasury.POLICY))).isEqualTo("needs-rules");
        assertThat(code(() -> JointAccount.create(mined, Treasury.POLICY))).isEqualTo("no-quorum");
        assertThat(code(() -> JointAccount.create(tiny, Treasury.POLICY))).isEqualTo("invalid-policy");
        assertThat(code(() -> new JointPolicy(2, List.of(first, negative)))).isEqualTo("invalid-policy");
        treasury.on("GET /genesis", earlier);
        assertThat(treasury.ledger.create(Treasury.POLICY).policy()).isEqualTo(Treasury.POLICY);
        treasury.on("GET /status", "{'ledger':{'rules':3}}");
        assertThat(code(() -> treasury.ledger.create(Treasury.POLICY))).isEqualTo("needs-rules");
    }

    @Test
    void shouldSignWithTheWordsOfTheCommandLine() {
        Mnemonic words = Mnemonic.ofEntropy(new byte[32]);
        Signer signer = new Signer(
                "a", Ecdsa.keyOf(AccountPath.deriveSigner(words.toSeed("gé"))).toHex());
        JointAccount single = JointAccount.create(treasury.genesis, new JointPolicy(1, List.of(signer)));
        treasury.on("GET /accounts/" + single.address(), "{'nextNonce':0}");
        Proposal proposal = treasury.ledger.propose(single).nonce(1).pay(Coins.of(1), payee, "");

        assertThat(proposal.signedWithWords(words.words() + "\n", "gé").signed())
                .containsExactly(signer);
        assertThat(code(() -> proposal.signedWithWords(words.words(), ""))).isEqualTo("not-a-signer");
    }

    @Test
    void shouldNotBelieveANodeThatHasNoReceiptForIt() {
        Proposal ready = signed(payment, 0, 1);
        String id = decode(ready).id().toHex();
        treasury.on("POST /transactions", "{'state':'pending'}");
        assertThat(treasury.ledger.submit(ready, Duration.ZERO).outcome()).isEqualTo(Submission.Outcome.NOT_FINAL);

        treasury.nextNonce(1);
        assertThat(code(() -> treasury.propose().cancel(ready))).isEqualTo("nonce-too-low");
        assertThat(treasury.ledger.submit(ready, Duration.ZERO).outcome()).isEqualTo(Submission.Outcome.UNKNOWN);

        treasury.on("GET /transactions/" + id, "{'id':'" + id + "','block':'00','final':true}");
        // The second receipt is valid, but of another account.
        for (String receipt : List.of("{}", Treasury.vector("joint/payment.json"))) {
            treasury.on("GET /transactions/" + id + "/receipt", receipt);
            assertThat(treasury.ledger.submit(ready, Duration.ZERO).outcome()).isEqualTo(Submission.Outcome.UNKNOWN);
        }
    }

    @Test
    void shouldLeaveTheOutcomeOpenIfARefusalFollowsTheAcceptance() {
        AtomicInteger sent = new AtomicInteger();
        JointLedger ledger = JointLedger.over(call -> {
            if (sent.get() > 0) {
                throw new RefusalException(403, "", "a proxy refuses", -1);
            }
            sent.addAndGet(call.method().equals("POST") ? 1 : 0);
            return treasury.answer(call);
        });
        treasury.on("POST /transactions", "{'state':'pending'}");

        assertThat(ledger.submit(signed(payment, 0, 1), Patience.BOUND).outcome())
                .isEqualTo(Submission.Outcome.NOT_FINAL);
    }

    @Test
    void shouldLookForTheOutcomeIfTheNonceIsUsedJustBeforeARefusal() {
        JointLedger ledger = JointLedger.over(call -> {
            if (call.method().equals("POST")) {
                treasury.nextNonce(1);
                throw new RefusalException(422, "wrong-policy", "the signers have changed", -1);
            }
            return treasury.answer(call);
        });

        // This node has no receipt, so it can only show that the nonce is used.
        assertThat(ledger.submit(signed(payment, 0, 1), Patience.BOUND).outcome())
                .isEqualTo(Submission.Outcome.UNKNOWN);
    }

    /** The account has 600 valid units of an asset that another account issues. */
    private AssetId pointsAtTheNode(boolean isTransferable) {
        AssetId id = new AssetDefinition(
                        other, "PT", "Points", 0, 0, 0, isTransferable ? Set.of(AssetFlag.TRANSFERABLE) : Set.of())
                .id();
        treasury.on("GET /assets/PT", """
            {'id':'%s','issuer':'%s','definition':{'creator':'%2$s','symbol':'PT','name':'Points','decimals':0,
            'utcOffsetMinutes':0,'transferable':%b},'totals':{'issued':607,'outstanding':600}}""".formatted(id.toHex(), payee, isTransferable));
        treasury.on("GET /accounts/" + account.address() + "/lots", """
            {'lots':[{'lastDay':'2020-01-01','amount':7,'expired':true},{'lastDay':'2030-03-31','amount':100},
            {'amount':500}]}""");
        return id;
    }

    private static List<AssetOperation> operations(Proposal proposal) {
        return ((AssetTransaction) decode(signed(proposal, 0, 1))).operations();
    }

    private static Transaction decode(Proposal proposal) {
        return Transaction.decode(HexFormat.of().parseHex(proposal.transaction()));
    }

    private static String code(ThrowingCallable call) {
        return catchThrowableOfType(JointException.class, call).code();
    }
}
