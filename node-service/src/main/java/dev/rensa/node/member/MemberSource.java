package dev.rensa.node.member;

import dev.rensa.node.discovery.CandidateSource;
import dev.rensa.node.peer.link.LinkRule;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.node.peer.message.PeerAddress;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.member.MemberList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The addresses of the other members that may connect. */
public final class MemberSource implements CandidateSource {

    private final PublicKey self;
    private final Supplier<MemberList> list;
    private final LinkRule rule;

    public MemberSource(PublicKey self, Supplier<MemberList> list, LinkRule rule) {
        this.self = self;
        this.list = list;
        this.rule = rule;
    }

    @Override
    public String name() {
        return "members";
    }

    @Override
    public CompletionStage<List<PeerAddress>> find(Predicate<PeerAddress> leaveOut) {
        return CompletableFuture.completedFuture(list.get().members().stream()
                .filter(member -> !member.key().equals(self))
                .filter(member -> rule.judge(new NodeKey(member.key())).isEmpty())
                .flatMap(member -> member.address().stream())
                .map(PeerAddress::of)
                .filter(leaveOut.negate())
                .toList());
    }
}
