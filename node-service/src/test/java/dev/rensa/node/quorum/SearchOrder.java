package dev.rensa.node.quorum;

import dev.rensa.node.quorum.SearchLedger.Head;
import dev.rensa.node.quorum.SearchLedger.Link;
import dev.rensa.node.quorum.SearchLedger.Statement;
import dev.rensa.node.quorum.SearchLedger.Variant;
import dev.rensa.node.quorum.SearchScene.Option;
import dev.rensa.protocol.quorum.VoteKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Says which certificates the search tries next. The certificates of an epoch form in the order of their slots, and in
 * one slot in the order notarize, skip, finalize. After a loss, an epoch that has ended can get further certificates.
 * The order limits when a certificate forms, and not when a validator gets it.
 */
final class SearchOrder {

    private static final Comparator<Statement> IN_EPOCH = Comparator.<Statement>comparingLong(each -> each.slot)
            .thenComparing(each -> each.kind)
            .thenComparing(each -> each.block == null ? Variant.A : each.block.variant)
            .thenComparingInt(each -> each.id);

    private SearchOrder() {}

    /** The last slot in which certificates form for the validators after a head. */
    static long lastSlot(SearchHistory history, Head head) {
        Head base = history.ledger().base;
        if (head.state().epoch() == base.state().epoch()) {
            return base.state().tipSlot() + history.scene().slots;
        }
        long end = head.consensus().epochs().endOf(base.state().epoch()).orElseThrow();
        return head.link().at(end).slot + history.scene().laterSlots;
    }

    /** The votes that somebody has cast, and every block that a leader could name, as far as they may come next. */
    static List<Statement> candidates(SearchHistory history) {
        SearchLedger ledger = history.ledger();
        List<Head> heads = new ArrayList<>(List.of(ledger.base));
        history.certificates(VoteKind.FINALIZE).forEach(each -> heads.add(ledger.headOf(each.block)));
        Set<Statement> all = new LinkedHashSet<>();
        heads.forEach(head -> addProposals(history, head, all));
        history.lives().forEach(life -> all.addAll(ledger.statements(life.possibleVotes())));
        return all.stream()
                .filter(next -> mayFollow(history, next) && isInBounds(history, heads, next))
                .toList();
    }

    private static void addProposals(SearchHistory history, Head head, Set<Statement> all) {
        SearchLedger ledger = history.ledger();
        long reached = history.certificates().stream()
                .filter(each -> each.epoch == head.state().epoch())
                .mapToLong(each -> each.slot)
                .reduce(head.state().tipSlot(), Math::max);
        for (long slot = Math.max(reached, head.state().tipSlot() + 1); slot <= reached + 1; slot++) {
            List<Link> blocks = new ArrayList<>(List.of(ledger.child(head.link(), slot, Variant.A)));
            history.certificates(VoteKind.NOTARIZE)
                    .filter(each -> each.epoch == head.state().epoch())
                    .forEach(each -> blocks.add(each.block));
            if (history.scene().has(Option.FRESH_BLOCKS) && !history.losses().isEmpty()) {
                blocks.add(ledger.child(head.link(), slot, Variant.LATE));
            }
            if (history.scene().has(Option.HEAD_AGAIN)) {
                blocks.add(head.link());
            }
            // Without the first block of a slot, the second would only be another name for it.
            if (history.certificates(VoteKind.NOTARIZE).anyMatch(each -> each.block == blocks.getFirst())) {
                blocks.add(ledger.child(head.link(), slot, Variant.B));
            }
            for (Link block : blocks) {
                all.add(ledger.statement(head.state(), slot, VoteKind.NOTARIZE, block));
            }
        }
    }

    static boolean mayFormLate(SearchHistory history, Statement certificate) {
        return certificate.kind == VoteKind.FINALIZE && history.scene().has(Option.LATE_FINALITY);
    }

    private static boolean mayFollow(SearchHistory history, Statement next) {
        List<Statement> formed = history.certificates();
        return !formed.contains(next)
                && (mayFormLate(history, next)
                        || formed.stream()
                                .noneMatch(each -> each.epoch == next.epoch && IN_EPOCH.compare(each, next) > 0))
                && (formed.isEmpty() || history.endsWithLoss() || next.epoch >= formed.getLast().epoch);
    }

    private static boolean isInBounds(SearchHistory history, List<Head> heads, Statement next) {
        SearchScene scene = history.scene();
        Head base = history.ledger().base;
        long counted = next.slot - base.state().tipSlot();
        boolean isOnlySkipped = next.epoch == base.state().epoch() && !scene.hasBlocksIn(counted);
        return (next.kind == VoteKind.SKIP || !isOnlySkipped)
                && heads.stream()
                        .anyMatch(head -> head.state().epoch() == next.epoch && next.slot <= lastSlot(history, head));
    }
}
