package dev.rensa.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.quorum.Validators;
import dev.rensa.protocol.quorum.Vote;
import dev.rensa.protocol.quorum.VoteKind;
import dev.rensa.protocol.quorum.VoteStatement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Judges safety on all votes that validators have signed, and not only on their chains. A malicious validator can keep
 * a certificate to itself and show it later in a receipt. So every vote that a malicious key could sign counts as cast.
 */
final class VoteAudit {
    private final Map<VoteStatement, Support> finalizing = new LinkedHashMap<>();
    private final Map<List<Object>, List<Vote>> byValidatorAndSlot = new LinkedHashMap<>();
    private final Set<PublicKey> malicious = new HashSet<>();

    private record Support(long height, Validators validators, Set<PublicKey> signers) {}

    void markAsMalicious(PublicKey key) {
        malicious.add(key);
    }

    boolean isMalicious(PublicKey key) {
        return malicious.contains(key);
    }

    /** A vote about the block at a height may have left its validator. */
    void signed(Vote vote, long height, Validators validators) {
        VoteStatement statement = vote.statement();
        byValidatorAndSlot
                .computeIfAbsent(List.of(vote.validator(), statement.slot()), _ -> new ArrayList<>())
                .add(vote);
        if (statement.kind() == VoteKind.FINALIZE) {
            finalizing
                    .computeIfAbsent(statement, _ -> new Support(height, validators, new HashSet<>()))
                    .signers()
                    .add(vote.validator());
        }
    }

    /** At most one block per height can be certified, honest nodes have no other, and no honest vote is evidence. */
    void check(List<SimulatedNode> honest) {
        Map<Long, BlockHash> certifiable = new HashMap<>();
        finalizing.forEach((statement, support) -> {
            long votes = support.validators().keys().stream()
                    .filter(key -> support.signers().contains(key) || malicious.contains(key))
                    .count();
            if (votes >= support.validators().quorum()) {
                assertThat(certifiable.computeIfAbsent(support.height(), _ -> statement.block()))
                        .as("two blocks of height %d can be certified", support.height())
                        .isEqualTo(statement.block());
            }
        });
        for (SimulatedNode node : honest) {
            for (long height = Math.max(1, node.chain().lowestHeight());
                    height <= node.chain().head().height();
                    height++) {
                if (!node.chain().canonicalHash(height).equals(Optional.ofNullable(certifiable.get(height)))) {
                    throw new AssertionError("no quorum has finalized block " + height + " of " + node);
                }
            }
        }
        checkVotes();
    }

    /** No honest validator has contradicted itself. */
    void checkVotes() {
        byValidatorAndSlot.values().forEach(this::checkConsistent);
    }

    private void checkConsistent(List<Vote> votes) {
        for (Vote vote : votes) {
            if (!malicious.contains(vote.validator()) && votes.stream().anyMatch(vote::contradicts)) {
                throw new AssertionError("an honest validator has contradicted itself: " + votes);
            }
        }
    }
}
