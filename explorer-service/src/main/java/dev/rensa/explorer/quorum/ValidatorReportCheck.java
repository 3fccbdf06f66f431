package dev.rensa.explorer.quorum;

import dev.rensa.protocol.api.ValidatorsView;
import dev.rensa.protocol.api.ValidatorsView.BallotView;
import dev.rensa.protocol.api.ValidatorsView.EvidenceView;
import dev.rensa.protocol.api.ValidatorsView.ValidatorView;
import dev.rensa.protocol.api.ValidatorsView.VoteView;
import dev.rensa.protocol.api.standstill.StandstillView;
import dev.rensa.protocol.quorum.Validators;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Checks the form of what a node says about validators, so that later code never meets an absent field. */
final class ValidatorReportCheck {

    private static final Pattern KEY = Pattern.compile("[0-9a-f]{64}");
    private static final int MAX_EVIDENCE = 1_000;
    private static final int MAX_OLD_NODES = 1_024;
    private static final int MAX_PROBLEM_CHARACTERS = 2_000;

    private ValidatorReportCheck() {}

    static boolean isValid(ValidatorsView view) {
        List<ValidatorView> validators = view.validators();
        List<EvidenceView> evidence = view.evidence();
        String problem = view.problem();
        return validators != null
                && !validators.isEmpty()
                && validators.size() <= Validators.MAX_SIZE
                && validators.stream().allMatch(ValidatorReportCheck::isValidator)
                && evidence != null
                && evidence.size() <= MAX_EVIDENCE
                && evidence.stream().allMatch(ValidatorReportCheck::isEvidence)
                && isRules(view.rules())
                && isStandstill(view.standstill())
                && (problem == null || problem.length() <= MAX_PROBLEM_CHARACTERS);
    }

    private static boolean isStandstill(@Nullable StandstillView standstill) {
        return standstill == null
                || (standstill.code() != null
                        && standstill.message() != null
                        && standstill.code().length() + standstill.text().length() <= MAX_PROBLEM_CHARACTERS);
    }

    private static boolean isRules(ValidatorsView.@Nullable RulesView rules) {
        return rules == null
                || (rules.armed() != null
                        && rules.armed().size() <= Validators.MAX_SIZE
                        && rules.armed().stream().allMatch(ValidatorReportCheck::isKey)
                        && rules.tooOld() != null
                        && rules.tooOld().size() <= MAX_OLD_NODES
                        && rules.tooOld().stream()
                                .allMatch(old -> old != null && isKey(old.nodeKey()) && old.agent() != null));
    }

    private static boolean isValidator(@Nullable ValidatorView validator) {
        return validator != null && isKey(validator.nodeKey()) && isBallot(validator.ballot());
    }

    private static boolean isBallot(@Nullable BallotView ballot) {
        return ballot == null || (ballot.action() != null && isKey(ballot.nodeKey()));
    }

    private static boolean isEvidence(@Nullable EvidenceView evidence) {
        return evidence != null
                && isKey(evidence.validator())
                && evidence.votes() != null
                && evidence.votes().size() == 2
                && evidence.votes().stream().allMatch(ValidatorReportCheck::isVote);
    }

    private static boolean isVote(@Nullable VoteView vote) {
        return vote != null && vote.kind() != null && isKey(vote.block()) && vote.bytes() != null;
    }

    private static boolean isKey(@Nullable String text) {
        return text != null && KEY.matcher(text).matches();
    }
}
