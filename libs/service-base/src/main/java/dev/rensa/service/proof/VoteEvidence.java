package dev.rensa.service.proof;

import dev.rensa.protocol.api.ValidatorsView.EvidenceView;
import dev.rensa.protocol.api.ValidatorsView.VoteView;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.quorum.Vote;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Checks an accusation against a validator. */
final class VoteEvidence {

    private VoteEvidence() {}

    /** Whether the votes are signed, contradict each other, and are what the view shows. */
    static boolean holds(@Nullable EvidenceView evidence, BlockHash network) {
        if (evidence == null || evidence.votes() == null || evidence.votes().size() != 2) {
            return false;
        }
        List<Vote> votes = evidence.votes().stream()
                .flatMap(view -> read(view).stream())
                .filter(vote -> vote.validator().toHex().equals(evidence.validator())
                        && vote.statement().slot() == evidence.slot()
                        && vote.isSignedFor(network))
                .toList();
        return votes.size() == 2 && votes.getFirst().contradicts(votes.getLast());
    }

    private static Optional<Vote> read(@Nullable VoteView view) {
        if (view == null || view.bytes() == null) {
            return Optional.empty();
        }
        try {
            return Optional.of(ByteReader.decodeAll(HexFormat.of().parseHex(view.bytes()), Vote::read))
                    .filter(vote -> vote.statement()
                                    .kind()
                                    .name()
                                    .toLowerCase(Locale.ROOT)
                                    .equals(view.kind())
                            && vote.statement().block().toHex().equals(view.block()));
        } catch (IllegalArgumentException | MalformedException e) {
            return Optional.empty();
        }
    }
}
