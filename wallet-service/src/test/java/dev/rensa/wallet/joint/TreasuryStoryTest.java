package dev.rensa.wallet.joint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.protocol.api.joint.ProposalsView;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.joint.Ecdsa;
import dev.rensa.protocol.joint.JointPolicy;
import dev.rensa.protocol.joint.PolicyRevision;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.JointProposal;
import dev.rensa.wallet.fixture.JointMember;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.joint.ProposalStanding.Action;
import dev.rensa.wallet.joint.ProposalStanding.Warning;
import dev.rensa.wallet.key.VaultLockedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Members propose, sign and decline, each in a service of its own. */
class TreasuryStoryTest extends Consortium {

    @ParameterizedTest
    @EnumSource(Money.class)
    void shouldPayWithOneProposalAndOneSignature(Money money) {
        Hash rent = bank.propose(pay(money, 30));
        look(cafe, hotel);

        cafe.sign(rent);
        cafe.sign(rent);
        bank.look();
        mine(bank, cafe, hotel);

        assertThat(paid(money)).isEqualTo(30);
        assertThat(bank.events(rent)).containsExactly("proposed", "signed", "signed", "ended carried-out");
        assertThat(hotel.state(rent)).isEqualTo(ProposalState.CARRIED_OUT);
        assertThat(hotel.standing(rent).proposal().proposal().signers())
                .containsExactlyInAnyOrder(bank.key(), cafe.key());
        assertThat(cafe.bench().audit().list(null, 10))
                .filteredOn(entry -> entry.action().equals("proposal-signed"))
                .singleElement()
                .satisfies(entry -> assertThat(entry.detail()).contains(rent.toHex()));
        assertRefused("proposal-ended", () -> hotel.sign(rent));
    }

    @ParameterizedTest
    @EnumSource(Money.class)
    void shouldMakeOneProposalOfARepeatedRequest(Money money) {
        Hash first = bank.propose(pay(money, 30), "rent-1");
        node.setDown(true);

        assertThat(bank.propose(pay(money, 30), "rent-1")).isEqualTo(first);

        node.setDown(false);
        assertThat(bank.listed()).containsExactly(first);
        assertRefused("idempotency-key-reused", () -> bank.propose(pay(money, 31), "rent-1"));
    }

    @ParameterizedTest
    @EnumSource(Money.class)
    void shouldRefuseMoreThanTheAccountHas(Money money) {
        assertRefused("insufficient-funds", () -> bank.propose(pay(money, 101)));

        assertThat(bank.listed()).isEmpty();
    }

    @Test
    void shouldTakeTheNextFreeNonceAndSayWhatIsInTheWay() {
        bank.propose(pay(Money.COINS, 60));

        ProposalStanding second = cafe.standing(cafe.propose(pay(Money.COINS, 60)));

        assertThat(second.proposal().nonce()).isEqualTo(1);
        assertThat(second.warnings()).containsExactly(Warning.WAITS, Warning.LACKS_COINS, Warning.REPEATS);
    }

    @ParameterizedTest
    @EnumSource(Money.class)
    void shouldPayOneOfTwoRivalsAndRepeatTheLoserOnce(Money money) {
        List<Hash> rivals = rivals(pay(money, 10), pay(money, 20));
        Hash loser = rivals.getLast();
        assertThat(hotel.standing(loser).warnings()).containsExactly(Warning.RIVAL);

        hotel.sign(rivals.getFirst());
        hotel.sign(loser);
        mine(bank, cafe, hotel);

        assertThat(paid(money)).isEqualTo(10);
        assertThat(cafe.state(loser)).isEqualTo(ProposalState.LOST);
        Hash again = cafe.repeat(loser);
        assertRefused("not-repeatable", () -> bank.repeat(loser));
        bank.sign(again);
        mine(bank);
        assertThat(paid(money)).isEqualTo(30);
        assertRefused("not-repeatable", () -> bank.repeat(loser));
    }

    @Test
    void shouldCancelAllRivalsWhenEnoughHaveDeclined() {
        List<Hash> rivals = rivals(pay(Money.COINS, 10), pay(Money.POINTS, 20));

        hotel.decline(rivals.getFirst());
        mine(bank, cafe);
        assertThat(bank.listed()).containsExactlyInAnyOrderElementsOf(rivals);
        assertThat(bank.standing(rivals.getLast()).decline().signers()).containsExactly(hotel.key());
        assertThat(bank.standing(rivals.getLast()).actions()).contains(Action.SIGN);
        cafe.decline(rivals.getLast());
        mine(bank);

        assertThat(rivals).map(bank::state).containsOnly(ProposalState.CANCELLED);
        assertThat(bank.events(rivals.getFirst())).containsExactly("proposed", "signed", "declined", "ended cancelled");
        assertThat(bank.listed()).hasSize(2);
    }

    @Test
    void shouldDeclineALateProposalButNotSignIt() {
        Hash late = bank.propose(new Intent.Coins(SUPPLIER, Amount.ofCoins(1), "", chain.height() + 1));
        mine(cafe);

        assertThat(cafe.standing(late).warnings()).containsExactly(Warning.LATE);
        assertRefused("proposal-late", () -> cafe.sign(late));
        cafe.decline(late);
    }

    @Test
    void shouldReplaceASignerAndEndTheProposalsBehindTheChange() throws IOException {
        JointMember inn = member("inn");
        JointPolicy next = JointPolicy.of(3, List.of(bank.key(), cafe.key(), inn.key()));
        assertRefused("unknown-signers", () -> inn.add(policy.account(), null));
        Hash change = bank.propose(new Intent.Change(next, Map.of(inn.key(), "inn"), 0));
        Hash behind = hotel.propose(pay(Money.COINS, 5));
        assertThat(hotel.standing(behind).warnings()).contains(Warning.BEHIND_CHANGE);

        inn.add(policy.account(), null);
        look(inn, cafe);
        cafe.sign(change);
        assertThat(chain.mempoolSize()).isZero();
        inn.sign(change);
        mine(bank, cafe, hotel, inn);

        assertThat(hotel.position()).isEqualTo(new AccountPosition(1, new PolicyRevision(1, next), true));
        assertThat(hotel.state(behind)).isEqualTo(ProposalState.SIGNERS_CHANGED);
        assertThat(bank.account().names()).containsEntry(inn.key(), "inn");
        assertThat(cafe.account().names()).isEmpty();
        Hash again = inn.repeat(behind);
        hotel.look();
        assertRefused("not-a-signer", () -> hotel.sign(again));
    }

    @Test
    void shouldKeepTheProposalOfAnHsmLocalUntilItIsSigned() throws IOException {
        PrivateKey hsm = JointMember.key(1);
        JointPolicy single = JointPolicy.of(1, List.of(Ecdsa.keyOf(hsm)));
        chain.fund(single.account(), 10 * COIN);
        JointMember inn = member("inn");
        inn.add(single.account(), single);
        Hash dropped = inn.propose(pay(Money.COINS, 1));
        inn.discard(dropped);
        Hash rent = inn.propose(pay(Money.COINS, 2));
        inn.look();
        assertThat(chain.queue().all()).isEmpty();

        assertRefused(
                "wrong-signature",
                () -> inn.attach(rent, Ecdsa.sign(hsm, dropped.toBytes()).toBytes()));
        assertRefused("unreadable-signature", () -> inn.attach(rent, "see below".getBytes(StandardCharsets.UTF_8)));
        inn.attach(rent, Ecdsa.sign(hsm, rent.toBytes()).toHex().getBytes(StandardCharsets.UTF_8));

        assertRefused("proposal-shared", () -> inn.discard(rent));
        mine(inn);
        assertThat(paid(Money.COINS)).isEqualTo(2);
        assertThat(inn.state(dropped)).isEqualTo(ProposalState.DISCARDED);
    }

    @Test
    void shouldShareAndSubmitAgainWithALockedVault() {
        Hash rent = bank.propose(pay(Money.COINS, 30));
        bank.bench().vault().lock();
        chain.queue().clear();

        look(bank, cafe);
        cafe.sign(rent);
        chain.loseMempool();
        bank.look();
        mine(bank);

        assertThat(bank.state(rent)).isEqualTo(ProposalState.CARRIED_OUT);
        assertThatThrownBy(() -> bank.propose(pay(Money.COINS, 1))).isInstanceOf(VaultLockedException.class);
    }

    @Test
    void shouldWaitForNodesThatHaveAQueue() {
        chain.queue().setExists(false);
        Hash rent = bank.propose(pay(Money.COINS, 30));
        bank.look();
        assertThat(bank.standing(rent).proposal().refusal()).extracting("code").isEqualTo("no-queue");

        chain.queue().setExists(true);
        look(bank, cafe);

        assertThat(bank.standing(rent).proposal().refusal()).isNull();
        assertThat(cafe.listed()).containsExactly(rent);
    }

    @Test
    void shouldShowTheRefusalOfATransaction() {
        List<Hash> both = List.of(bank.propose(pay(Money.COINS, 60)), bank.propose(pay(Money.COINS, 61)));
        cafe.look();
        both.forEach(cafe::sign);

        mine(bank);

        assertThat(bank.standing(both.getLast()).proposal().refusal())
                .extracting("code")
                .isEqualTo("insufficient-funds");
    }

    @Test
    void shouldTellTheTruthToMembersThatWereAway() throws IOException {
        Hash loser = hotel.propose(pay(Money.COINS, 10));
        chain.queue().clear();
        Hash winner = bank.propose(pay(Money.COINS, 20));
        cafe.look();
        cafe.sign(winner);
        chain.mine(450);

        JointMember late = member("late");
        late.add(policy.account(), policy);
        look(hotel, late);

        assertThat(hotel.state(loser)).isEqualTo(ProposalState.LOST);
        assertThat(hotel.events(winner)).containsExactly("ended carried-out");
        assertThat(late.state(winner)).isEqualTo(ProposalState.CARRIED_OUT);
        assertThat(late.position().isProven()).isTrue();
        assertThat(late.events(winner)).isEmpty();
    }

    @Test
    void shouldNotGuessWhatPrunedBlocksHave() {
        Hash rent = bank.propose(pay(Money.COINS, 20));
        cafe.look();
        cafe.sign(rent);
        chain.mine(3);
        node.joinFromSnapshot();
        bank.look();

        mine(bank);
        assertThat(bank.state(rent)).isEqualTo(ProposalState.UNKNOWN);
        assertThat(bank.standing(rent).actions()).isEmpty();

        node.fetchOldBlocks();
        now = now.plus(Duration.ofMinutes(2));
        bank.look();
        assertThat(bank.state(rent)).isEqualTo(ProposalState.CARRIED_OUT);
    }

    @Test
    void shouldFindTheTruthAfterARestoreOfItsBackup() throws IOException {
        Hash rent = bank.propose(pay(Money.COINS, 20), "rent-1");
        byte[] backup = bank.bench().backup("correct horse battery staple");
        cafe.look();
        cafe.sign(rent);
        mine(bank);
        bank.propose(pay(Money.COINS, 21), "rent-2");

        Path folder = Files.createDirectories(directory.resolve("restored"));
        WalletBench empty = new WalletBench(database(folder), folder, chain, List.of(node));
        empty.restore(backup, "correct horse battery staple");
        now = Instant.now();
        JointMember restored = member(empty);
        mine(restored);

        assertRefused("proposed-before", () -> restored.propose(pay(Money.COINS, 21), "rent-2"));
        assertThat(restored.propose(pay(Money.COINS, 20), "rent-1")).isEqualTo(rent);
        assertThat(restored.events(rent)).containsExactly("proposed", "signed", "ended carried-out");
    }

    @ParameterizedTest
    @EnumSource(Money.class)
    void shouldNotProposeAgainWhatARestoreHasForgotten(Money money) throws IOException {
        byte[] backup = bank.bench().backup("correct horse battery staple");
        Hash rent = bank.propose(pay(money, 20), "rent-1");
        cafe.look();
        cafe.sign(rent);
        mine(bank);

        Path folder = Files.createDirectories(directory.resolve("restored"));
        WalletBench empty = new WalletBench(database(folder), folder, chain, List.of(node));
        empty.restore(backup, "correct horse battery staple");
        now = Instant.now();
        JointMember restored = member(empty);

        assertRefused("proposed-before", () -> restored.propose(pay(money, 20), "rent-1"));
    }

    @ParameterizedTest
    @EnumSource(Money.class)
    void shouldNotProposeAgainWhatAnUnnoticedSnapshotHasForgotten(Money money) {
        Hash rent = bank.propose(pay(money, 20), "rent-1");
        bank.bench().database().update("DELETE FROM joint_request");
        bank.bench().database().update("DELETE FROM joint_proposal");
        assertRefused("proposed-before", () -> bank.propose(pay(money, 20), "rent-1"));

        cafe.look();
        cafe.sign(rent);
        chain.mine();
        assertRefused("busy", () -> hotel.propose(pay(money, 20), "rent-1"));
        hotel.bench().round();
        assertRefused("proposed-before", () -> hotel.propose(pay(money, 20), "rent-1"));

        now = now.plus(Duration.ofDays(8));
        assertThat(hotel.propose(pay(money, 20), "rent-2")).isNotEqualTo(rent);
    }

    @ParameterizedTest
    @EnumSource(Money.class)
    void shouldProposeAnEqualPaymentWhoseTwinHasAKnownKey(Money money) {
        Hash first = bank.propose(pay(money, 20), "rent-1");

        assertThat(bank.propose(pay(money, 20), "rent-2")).isNotEqualTo(first);
    }

    @Test
    void shouldNotPassAHiddenProposalOnTheWordOfANode() {
        bank.propose(pay(Money.COINS, 20), "rent-1");
        chain.queue().setLie(view -> new ProposalsView(0, view.balance(), 1, null, List.of()));

        assertRefused("busy", () -> cafe.propose(pay(Money.COINS, 20), "rent-1"));
    }

    @Test
    void shouldNotCallATwinLateThatAnUnreadBlockHasPaid() {
        AssetOperation.Send send = new AssetOperation.Send(POINT.id(), SUPPLIER, Day.NEVER, 20, "rent");
        long deadline =
                chain.mine().header().timestampMillis() + Duration.ofHours(1).toMillis();
        Hash rent = bank.propose(new Intent.Asset(POINT, send, deadline));
        look(cafe, hotel);
        cafe.sign(rent);
        chain.mine();
        now = Instant.ofEpochMilli(deadline).plusSeconds(60);
        chain.moveClockTo(now);
        chain.mine();
        chain.queue().setLie(view -> new ProposalsView(0, view.balance(), 0, null, List.of()));
        hotel.bench().nodes().refresh();

        assertRefused("busy", () -> hotel.propose(new Intent.Asset(POINT, send, 0), "rent-1"));
        look(hotel);
        assertRefused("proposed-before", () -> hotel.propose(new Intent.Asset(POINT, send, 0), "rent-1"));
    }

    @Test
    void shouldFindARecentPaymentBehindManyOthers() throws IOException {
        for (int payment = 0; payment < 22; payment++) {
            Hash digest = bank.propose(pay(Money.COINS, payment == 0 ? 20 : 1));
            cafe.look();
            cafe.sign(digest);
            chain.mine(payment == 0 ? 250 : 1);
            bank.look();
        }
        now = Instant.ofEpochMilli(chain.mine().header().timestampMillis());
        JointMember late = member("late");
        late.add(policy.account(), policy);
        late.look();

        assertRefused("proposed-before", () -> late.propose(pay(Money.COINS, 20), "rent-1"));
    }

    @Test
    void shouldNotWaitForBlocksThatNoNodeHas() throws IOException {
        Hash rent = bank.propose(pay(Money.COINS, 20));
        cafe.look();
        cafe.sign(rent);
        chain.mine(3);
        node.joinFromSnapshot();
        JointMember late = member("late");
        late.add(policy.account(), policy);

        assertThat(late.standing(late.propose(pay(Money.COINS, 5), "tea"))
                        .proposal()
                        .nonce())
                .isEqualTo(1);
    }

    @Test
    void shouldWarnOfPointsThatEarlierProposalsTake() {
        Hash first = bank.propose(pay(Money.POINTS, 60));
        Hash second = bank.propose(pay(Money.POINTS, 41));

        assertThat(bank.standing(first).warnings()).isEmpty();
        assertThat(bank.standing(second).warnings()).containsExactly(Warning.WAITS, Warning.LACKS_ASSETS);
    }

    @Test
    void shouldReplaceASignerWhoTakesEveryNonce() {
        for (int junk = 0; junk < JointProposal.OPEN_NONCES; junk++) {
            bank.propose(pay(Money.COINS, 1));
        }
        JointPolicy next = JointPolicy.of(2, List.of(cafe.key(), hotel.key()));

        Hash change = cafe.propose(new Intent.Change(next, Map.of(), 0));
        hotel.look();
        hotel.sign(change);
        mine(cafe);

        assertThat(cafe.position().policy().policy()).isEqualTo(next);
    }

    @Test
    void shouldOfferNoSignatureOnceEnoughHaveDeclined() {
        bank.propose(pay(Money.COINS, 60));
        bank.propose(pay(Money.COINS, 61));
        Hash waiting = bank.propose(pay(Money.POINTS, 1));
        bank.decline(waiting);
        cafe.look();
        cafe.decline(waiting);
        hotel.look();

        assertThat(hotel.standing(waiting).warnings()).containsExactly(Warning.WAITS);
        assertRefused("not-signable", () -> hotel.sign(waiting));
    }

    @Test
    void shouldWarnOfACopyThatTakesAnEarlierNonce() {
        Hash copy = bank.propose(pay(Money.COINS, 30));

        cafe.propose(pay(Money.COINS, 30));
        hotel.look();

        assertThat(hotel.standing(copy).warnings()).containsExactly(Warning.REPEATS);
    }

    @Test
    void shouldCallNoNodeWithoutAJointAccount() throws IOException {
        JointMember inn = member("inn");
        chain.queue().setLie(_ -> {
            throw new AssertionError("the queue was read");
        });

        mine(inn);
    }
}
