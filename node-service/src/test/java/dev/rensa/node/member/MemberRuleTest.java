package dev.rensa.node.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.peer.PeerNode;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.node.quorum.finality.Epochs;
import dev.rensa.protocol.api.member.MembersView.MembershipView;
import dev.rensa.protocol.member.MemberList;
import dev.rensa.protocol.quorum.Validators;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberRuleTest {

    private static final long REMOVAL = 50;

    private final List<Epochs.End> ends = new ArrayList<>();
    private MemberList list = MemberList.parse("one=" + key(1) + "\nthree=" + key(3) + "\nreader=" + key(4));
    private MemberRule.Heights heights = new MemberRule.Heights(REMOVAL, REMOVAL, false);
    private long nowMillis;
    private MemberRule rule = start();

    @Test
    void shouldPermitListedNodesAndPresentValidatorsOnly() {
        assertThat(IntStream.of(2, 3, 4, 5).filter(this::permits)).containsExactly(2, 3, 4);

        change(5, 20);

        assertThat(permits(5)).isTrue();
    }

    @Test
    void shouldCutOffAfterTheHandOverAndAtOnceAfterARestart() {
        change(3, REMOVAL);
        pass(0, 2, 3);
        assertThat(permits(3)).isTrue();
        assertThat(start().judge(key(3))).isPresent();

        pass(MemberRule.HAND_OVER_MILLIS, 2, 3);

        assertThat(permits(3)).isFalse();
    }

    @Test
    void shouldCutOffAReaderAgainAfterItsNextRemoval() {
        change(3, 10);
        list = MemberList.parse(
                MemberList.parse("three=" + key(3) + " reader-after=10 # again").toText());
        assertThat(start().judge(key(3))).isEmpty();

        change(3, 20);
        change(3, 30);

        assertThat(start().judge(key(3))).isPresent();
    }

    @Test
    void shouldCatchUpFromAFormerValidatorOnlyUntilItReachesAMember() {
        change(3, REMOVAL);
        heights = new MemberRule.Heights(0, 9_000, true);
        rule = start();
        for (long block = 0; block < 5_000; block += 1_000) {
            heights = new MemberRule.Heights(block, 9_000, true);
            pass(MemberRule.HAND_OVER_MILLIS - 1, 3);
            assertThat(permits(3)).isTrue();
        }

        pass(0, 2, 3);
        assertThat(permits(3)).isFalse();
        pass(0);
        assertThat(permits(3)).isFalse();
    }

    @Test
    void shouldNotReadmitAFormerValidatorWhenItLosesItsMemberDuringASnapshot() {
        change(3, REMOVAL);
        heights = new MemberRule.Heights(0, 9_000, true);
        pass(0, 2);

        pass(0);
        heights = new MemberRule.Heights(9_000, 9_000, false);

        assertThat(permits(3)).isFalse();
    }

    @Test
    void shouldNotExtendTheHandOverForAClaimedHeight() {
        change(3, REMOVAL);
        heights = new MemberRule.Heights(REMOVAL, REMOVAL, true);
        pass(0, 3);
        pass(MemberRule.HAND_OVER_MILLIS - 1, 3);
        pass(1, 3);

        assertThat(permits(3)).isFalse();
    }

    @Test
    void shouldNotTakeItsOwnBlocksForCatchingUp() {
        change(2, 10);
        change(3, REMOVAL);
        for (int step = 1; step <= 3; step++) {
            heights = new MemberRule.Heights(REMOVAL + step, REMOVAL + step, true);
            pass(MemberRule.HAND_OVER_MILLIS / 2, 3);
        }

        assertThat(permits(3)).isFalse();
    }

    @Test
    void shouldKeepClaimsOfValidatorsApartFromListedNames(@TempDir Path folder) {
        change(5, 20);
        new MemberNames(() -> list, this::roster, folder)
                .remember(Map.of(key(2).key(), "two", key(3).key(), "x", key(5).key(), "One ", key(6).key(), "six"));

        MemberNames restarted = new MemberNames(() -> list, this::roster, folder);

        assertThat(Stream.of(2, 3, 5, 6)
                        .flatMap(number -> restarted.claimed(key(number).key()).stream()))
                .containsExactly("two");
        String two = key(2).toString().substring(0, 8);
        String three = key(3).toString().substring(0, 8);
        assertThat(restarted.addTo("Down: " + two + ", " + three + "."))
                .isEqualTo("Down: " + two + ", three (" + three + ").");
    }

    @Test
    void shouldReportItsOwnRemovalOnlyAfterItHasTriedTheMembers() {
        change(3, REMOVAL);
        MemberReport report = new MemberReport(list.byName("three").orElseThrow(), list, roster(), Set.of());

        assertThat(Stream.of(true, false)
                        .flatMap(isStarting -> report.membership(isStarting, List::of, Optional.empty()).stream()))
                .extracting(MembershipView::state)
                .containsExactly(MembershipView.MEMBER, MembershipView.VOTED_OUT);
    }

    private MemberRule start() {
        return new MemberRule(key(1).key(), () -> list, this::roster, () -> heights, () -> nowMillis);
    }

    private Roster roster() {
        return Roster.of(new Epochs(new Validators(List.of(key(1).key(), key(2).key(), key(3).key())), ends));
    }

    private void change(int node, long height) {
        ends.add(new Epochs.End(height, key(node).key()));
    }

    private void pass(long millis, int... peers) {
        nowMillis += millis;
        rule.observe(IntStream.of(peers).mapToObj(MemberRuleTest::key).toList());
    }

    private boolean permits(int node) {
        return rule.judge(key(node)).isEmpty();
    }

    private static NodeKey key(int number) {
        return PeerNode.identity(number).nodeKey();
    }
}
