package dev.rensa.node.quorum;

import dev.rensa.node.chain.Chain;
import dev.rensa.node.quorum.finality.VotingConsensus;
import dev.rensa.node.quorum.time.TimeRules;
import dev.rensa.protocol.api.standstill.StandstillCode;
import dev.rensa.protocol.api.standstill.StandstillView;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.quorum.Validators;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What a validator asks its operator, and what a confirmation does. Writer thread only.
 *
 * <p>Example: one of two validators has lost its volume, so no slot can end.
 *
 * <ol>
 *   <li>{@link #aboutVotes} finds that a quorum is connected, and that nobody reports a later position.
 *   <li>It returns a question with the risk, and with a hash of that text and of the head as its situation.
 *   <li>The operator confirms that situation. If it still holds, {@link #confirm} lets the validator vote.
 * </ol>
 */
final class OperatorQuestions {

    /** A situation is no secret. Its name must only differ from those of other situations. */
    private static final int SITUATION_BYTES = 8;

    private static final String SECOND_LEDGER = "It begins a ledger at block 0. If this network has ever made a block,"
            + " that is a second ledger without the earlier payments. Restore the backup instead in that case.";

    private static final String SILENT_VALIDATOR =
            " A connected validator that gives no answer may know of an earlier ledger. Read its status.";

    private final PublicKey self;
    private final Validator validator;
    private final Chain chain;
    private final VotingConsensus consensus;
    private final QuorumPeers peers;
    private final TimeRules times;
    private final long startMillis;
    private long confirmedHeight = -1;

    OperatorQuestions(
            PublicKey self,
            Validator validator,
            Chain chain,
            VotingConsensus consensus,
            QuorumPeers peers,
            TimeRules times,
            long startMillis) {
        this.self = self;
        this.validator = validator;
        this.chain = chain;
        this.consensus = consensus;
        this.peers = peers;
        this.times = times;
        this.startMillis = startMillis;
    }

    /** A block follows a confirmation at once, so the operator need not wait for a heartbeat. */
    boolean wantsBlock() {
        return confirmedHeight == chain.head().height();
    }

    /** Carries out the confirmation of a standstill, if it is the one that the operator has seen. */
    boolean confirm(StandstillView present, String situation) {
        StandstillView.ConfirmationView asked = present.confirmation();
        if (asked == null || !asked.situation().equals(situation)) {
            return false;
        }
        if (present.hasCode(StandstillCode.DATE_UNCONFIRMED)) {
            Optional<LocalDate> shown =
                    times.unconfirmedDate().filter(date -> aboutDate(date).equals(present));
            if (shown.isEmpty()) {
                return false;
            }
            times.confirm(shown.get());
        } else {
            validator.resume();
        }
        confirmedHeight = chain.head().height();
        return true;
    }

    StandstillView aboutDate(LocalDate today) {
        LocalDate newest =
                LocalDate.ofInstant(Instant.ofEpochMilli(chain.head().header().timestampMillis()), ZoneOffset.UTC);
        return question(
                StandstillCode.DATE_UNCONFIRMED,
                "This validator's clock shows " + today + " (UTC), but the newest block is dated " + newest
                        + ". If the clock is wrong, correct it. Otherwise confirm the date.",
                "Ledger time moves to " + today + " (UTC), and can never go back. Points that are due before then"
                        + " expire for good. Check the date against a source that you trust.",
                false);
    }

    /** Empty unless this validator waits for lack of its votes, and a quorum reports no later position. */
    Optional<StandstillView> aboutVotes() {
        Validators validators = consensus.state().validators();
        long height = chain.head().height();
        boolean isLost = validator.permit().hasLostLedger(height, chain.trustedHeight());
        // Validators that have lost the ledger do not answer each other.
        List<PublicKey> unheard = others(key -> !peers.isConnected(key)
                || (!isLost && validator.permit().answerOf(key).isEmpty()));
        List<PublicKey> ahead = others(
                key -> validator.permit().answerOf(key).filter(this::isAhead).isPresent());
        if (!validator.isWaitingForOthers()
                || !validator.permit().lacksVotesFor(validator.slots().current())
                || validators.size() - unheard.size() < validators.quorum()
                || ahead.size() > validators.tolerated()) {
            return Optional.empty();
        }
        String doubts = doubts(unheard, ahead);
        if (isLost) {
            // A node that has a restored chain is ahead until the others have downloaded it.
            return ahead.isEmpty() ? Optional.of(lostLedger(doubts)) : Optional.empty();
        }
        if (height < chain.trustedHeight()) {
            return Optional.empty();
        }
        if (height > 0) {
            return Optional.of(aboutReturning(doubts, !ahead.isEmpty()));
        }
        return Optional.of(
                unheard.stream().anyMatch(peers::isConnected)
                        ? aboutBeginning(doubts + SILENT_VALIDATOR, true)
                        : aboutBeginning(doubts, !ahead.isEmpty()));
    }

    /** Whether a connected validator claims blocks that this node lacks. */
    boolean isSaidToBeBehind() {
        return !others(key -> peers.isConnected(key)
                        && validator
                                .permit()
                                .answerOf(key)
                                .filter(answer -> answer.height() > chain.head().height())
                                .isPresent())
                .isEmpty();
    }

    private boolean isAhead(QuorumMessage.Position answer) {
        return answer.height() > chain.head().height()
                || answer.slot() > validator.slots().current();
    }

    private List<PublicKey> others(Predicate<PublicKey> condition) {
        return consensus.state().validators().keys().stream()
                .filter(key -> !key.equals(self) && condition.test(key))
                .toList();
    }

    /** It quotes no figure of a peer, because a liar could then change the situation before each confirmation. */
    private static String doubts(List<PublicKey> unheard, List<PublicKey> ahead) {
        return StallDetector.names(unheard)
                        .map(names -> " No answer from: " + names + ". These validators may have later blocks, so"
                                + " start them first if you can.")
                        .orElse("")
                + StallDetector.names(ahead)
                        .map(names ->
                                " These claim to be ahead, without proof: " + names + ". Ask their operators first.")
                        .orElse("");
    }

    private static StandstillView lostLedger(String doubts) {
        return new StandstillView(
                StandstillCode.LEDGER_LOST.code(),
                "This network has made blocks, but this validator has none, and no other reports any. It begins no"
                        + " second ledger. Restore the ledger from the folder of its backup." + doubts,
                StandstillView.RESTORE,
                null);
    }

    private StandstillView aboutBeginning(String doubts, boolean isDisputed) {
        return validator.permit().hasNetworkRun()
                ? question(
                        StandstillCode.LEDGER_EXPECTED,
                        "This validator has no blocks, but the network was founded or installed earlier. If it has"
                                + " made blocks, restore its backup. If it never has, as after a failed installation,"
                                + " confirm that it is new." + doubts,
                        SECOND_LEDGER,
                        isDisputed)
                : question(
                        StandstillCode.FIRST_START,
                        "This validator has no blocks, and cannot tell a new network from lost volumes. Start all"
                                + " validators, or confirm that the network is new." + doubts,
                        SECOND_LEDGER,
                        isDisputed);
    }

    private StandstillView aboutReturning(String doubts, boolean isDisputed) {
        long height = chain.head().height();
        return consensus.isRestoredAt(chain.head().hash())
                ? question(
                        StandstillCode.RESTORE_WAITING,
                        "The ledger was restored up to block " + height + ", and a validator is missing or was late."
                                + " If the ledger has made blocks since then and lost them, restore again with a new value."
                                + " Otherwise confirm that this validator may vote." + doubts,
                        "It continues the ledger after block " + height + ". The ledger can split if a copy of this"
                                + " validator runs, or if the restored ledger has already gone on elsewhere.",
                        isDisputed)
                : question(
                        StandstillCode.VOTES_LOST,
                        "This validator has lost the records of its votes, and the others make no block without it."
                                + " Confirm that it may vote again." + doubts,
                        "It votes on the block after " + height + ", and may contradict a lost vote. The ledger can"
                                + " split if a later block was final, or if a copy of this validator runs. Peers cannot"
                                + " prove that no later block exists, and a malicious validator can cause this"
                                + " standstill. Go on only if lost volumes and stopped validators explain it. If a"
                                + " quorum has lost its volumes, restore the backup instead.",
                        isDisputed);
    }

    /** The situation covers all that the operator reads, the head, and this run of this node. */
    private StandstillView question(StandstillCode code, String message, String risk, boolean isDisputed) {
        String shown = String.join(
                " ",
                self.toHex(),
                Long.toString(startMillis),
                chain.head().hash().toHex(),
                message,
                risk);
        String situation =
                HexFormat.of().formatHex(Sha256.hash(shown.getBytes(StandardCharsets.UTF_8)), 0, SITUATION_BYTES);
        return new StandstillView(
                code.code(),
                message,
                StandstillView.RESUME,
                new StandstillView.ConfirmationView(situation, risk, isDisputed));
    }
}
