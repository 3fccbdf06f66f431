package dev.rensa.explorer.api.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.explorer.api.query.NodeNames.Names;
import dev.rensa.explorer.api.view.NodeRef;
import dev.rensa.explorer.api.view.OtherNodeInfo;
import dev.rensa.explorer.fixture.FakeNode;
import dev.rensa.explorer.fixture.FakeVotes;
import dev.rensa.explorer.fixture.TestChain;
import dev.rensa.explorer.link.LinkRegistry.Peers;
import dev.rensa.protocol.api.ValidatorsView.ValidatorView;
import dev.rensa.protocol.api.member.MembersView.MemberView;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The explorer asks only node 1, which is connected to the nodes 2 and 3. */
class PeerReaderTest {

    private final FakeNode own = new FakeNode(1, TestChain.start().withEmpty(2));

    @Test
    void shouldListPeersAndAbsentMembersButNotExpelledOnes() {
        List<Peers> reports = List.of(report(
                member(1, "bank", true), member(2, "shop", true), member(4, "cafe", true), member(5, "gone", false)));
        Names names = Names.from(List.of(own.status()), reports, List.of());
        List<NodeRef> bank = List.of(new NodeRef(key(1), "bank", false));

        assertThat(PeerReader.others(reports, Set.of(key(1)), names))
                .containsExactly(
                        new OtherNodeInfo(new NodeRef(key(4), "cafe", false), List.of(), null, null),
                        new OtherNodeInfo(new NodeRef(key(2), "shop", false), bank, 2L, 1.5),
                        new OtherNodeInfo(new NodeRef(key(3), "node-3", true), bank, 2L, 1.5));
        assertThat(names.of(key(5)).name()).as("old blocks still name it").isEqualTo("gone");
    }

    @Test
    void shouldKeepTheClaimOfAnAbsentValidator() {
        ValidatorView absent = new ValidatorView(key(4), false, false, 0, 0, 0, null, null, "cafe", "absent");

        assertThat(Names.from(List.of(), List.of(report()), List.of(absent)).of(key(4)))
                .isEqualTo(new NodeRef(key(4), "cafe", true));
    }

    @Test
    void shouldNotTrustANameOnWhichTheListsDisagree() {
        List<Peers> reports = List.of(report(member(2, "shop", true)), report(member(2, "bank", true)));

        assertThat(Names.from(List.of(), reports, List.of()).of(key(2)).claimed())
                .isTrue();
    }

    @Test
    void shouldNotTrustANameThatAListGivesToAnotherKey() {
        List<Peers> reports = List.of(
                report(member(2, "bank", true)),
                report(member(3, "bank", true), member(4, own.status().name(), true)));

        Names names = Names.from(List.of(own.status()), reports, List.of());

        assertThat(names.of(List.of(key(1), key(2), key(3), key(4))))
                .extracting(NodeRef::claimed)
                .containsExactly(true, true, true, false);
    }

    private Peers report(MemberView... members) {
        return new Peers(key(1), own.peers().peers(), List.of(members));
    }

    private static MemberView member(int number, String name, boolean permitted) {
        return new MemberView(key(number), name, null, MemberView.MEMBER, permitted, false, null);
    }

    private static String key(int number) {
        return FakeVotes.nodeKey(number).publicKey().toHex();
    }
}
