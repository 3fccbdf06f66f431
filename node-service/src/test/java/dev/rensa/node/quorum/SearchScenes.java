package dev.rensa.node.quorum;

import static dev.rensa.node.quorum.SearchScene.Beginning.AFTER_ADDING;
import static dev.rensa.node.quorum.SearchScene.Beginning.BEFORE_ADDING;
import static dev.rensa.node.quorum.SearchScene.Beginning.BEFORE_REMOVING;
import static dev.rensa.node.quorum.SearchScene.Beginning.RUNNING;
import static dev.rensa.node.quorum.SearchScene.Option.AHEAD;
import static dev.rensa.node.quorum.SearchScene.Option.FRESH_BLOCKS;
import static dev.rensa.node.quorum.SearchScene.Option.HEAD_AGAIN;
import static dev.rensa.node.quorum.SearchScene.Option.LATE_FINALITY;
import static dev.rensa.node.quorum.SearchScene.Option.LATE_LEAK;
import static dev.rensa.node.quorum.SearchScene.Option.LIES_AFTER_CHANGE;

import dev.rensa.node.quorum.SearchScene.Beginning;
import dev.rensa.node.quorum.SearchScene.Losses;
import dev.rensa.node.quorum.SearchScene.Option;
import dev.rensa.node.quorum.SearchScene.Roles;
import java.util.List;

/**
 * The scenes of the search. Each has a short form for every change, a deep form for a release, and a weakened rule
 * under which the short form must fork. The table in docs/internals/voting-search.md states these bounds.
 */
@SuppressWarnings("ImmutableEnumChecker") // A scene changes only while its constant builds it.
enum SearchScenes {
    ONE_LIAR(
            scene(4, RUNNING).slots(3).with(HEAD_AGAIN),
            scene(4, RUNNING).slots(4),
            // A proposal passes a notarized slot that nobody has skipped.
            "quorum.Slots | builds || !at(slot).isSkipped() | builds"),

    CERTIFICATES_AHEAD(
            scene(4, RUNNING).slots(4).blocksIn(1, 4).with(AHEAD).only(new Roles(0, List.of(), -1)),
            scene(4, RUNNING).slots(3).with(AHEAD, LATE_FINALITY, HEAD_AGAIN),
            // A validator jumps to the slot of a certificate, and forgets the slots before it.
            "quorum.Slots | at(certificate.statement().slot()).add(certificate);"
                    + " | if (certificate.statement().slot() > current && certificate.statement().kind() =="
                    + " VoteKind.SKIP) { slots.clear(); current = certificate.statement().slot(); }"
                    + " at(certificate.statement().slot()).add(certificate);"),

    LOST_VOLUME(
            scene(4, RUNNING).slots(3).blocksIn(2, 3).losing(Losses.ONE),
            scene(4, RUNNING).slots(3).losing(Losses.ONE).with(AHEAD),
            "quorum.VotingPermit | WAIT_SLOTS = 2 | WAIT_SLOTS = 1"),

    NEW_VALIDATOR(
            scene(4, AFTER_ADDING).slots(3).losing(Losses.OF_CHANGED_KEY),
            scene(5, AFTER_ADDING).slots(3).losing(Losses.OF_CHANGED_KEY).with(AHEAD, HEAD_AGAIN),
            // A new validator votes for blocks at once, as in release 0.7.
            "quorum.VotingPermit | slots.current() + WAIT_SLOTS | slots.current() + (isNew ? 0 : WAIT_SLOTS)"),

    FOLLOWER_IS_ADDED(
            scene(4, BEFORE_ADDING).slots(2, 2).losing(Losses.OF_CHANGED_KEY).with(LIES_AFTER_CHANGE, AHEAD),
            scene(5, BEFORE_ADDING).slots(2, 3).losing(Losses.OF_CHANGED_KEY).with(AHEAD),
            // A follower needs no wait if it knows of no undecided block, as in release 0.7.
            "quorum.VotingPermit | slots.current() + WAIT_SLOTS"
                    + " | !isValidator && slots.undecided().isEmpty() ? 1 : slots.current() + WAIT_SLOTS"),

    LOSS_WHILE_ADDING(
            scene(4, BEFORE_ADDING).slots(1, 3).losing(Losses.ONE).with(LIES_AFTER_CHANGE),
            scene(5, BEFORE_ADDING).slots(2, 3).losing(Losses.ONE),
            // Any end of the epoch ends the wait.
            "quorum.VotingPermit | >= bound.fromSlot() - 1 | >= 0"),

    LOSS_WHILE_REMOVING(
            scene(5, BEFORE_REMOVING)
                    .slots(3, 3)
                    .blocksIn(1)
                    .losing(Losses.ONE)
                    .only(new Roles(1, List.of(2), 0), new Roles(2, List.of(0), 3)),
            scene(5, BEFORE_REMOVING).slots(3, 3).blocksIn(1).losing(Losses.ONE),
            // One vote in the old epoch ends the wait for the new one too, as in release 0.7.
            "quorum.VotingPermit | Proposal.of(header).slot() >= bound.fromSlot() - 1"
                    + " | own.highestSlot() >= bound.fromSlot()"),

    BLOCK_0(
            scene(4, Beginning.BLOCK_0).slots(3).losing(Losses.ONE),
            scene(4, Beginning.BLOCK_0).slots(3).losing(Losses.ONE).with(AHEAD, LATE_FINALITY, HEAD_AGAIN),
            // Blocks get votes in the first slot of a network, as in release 0.7.
            "quorum.finality.VotingConsensus | return height == 0 || epochs.isEnd(height) | return epochs.isEnd(height)"),

    NEW_NETWORK(
            scene(4, Beginning.BLOCK_0).slots(3).blocksIn(3).losing(Losses.ONE).with(Option.NEW_NETWORK, LATE_LEAK),
            scene(4, Beginning.BLOCK_0).slots(3).losing(Losses.ONE).with(Option.NEW_NETWORK, LATE_LEAK, AHEAD),
            "quorum.VotingPermit | beginners < validators.quorum() - 1 | beginners < validators.quorum() - 2"),

    RESTORE(
            scene(4, Beginning.RESTORE).slots(3).losing(Losses.ONE),
            scene(4, Beginning.RESTORE).slots(3).losing(Losses.ONE).with(AHEAD, LATE_FINALITY, HEAD_AGAIN),
            // Blocks get votes in the first slot after a restore, as in release 0.7.
            "quorum.finality.VotingConsensus | epochs.isEnd(height) || isRestoredAt(block) | epochs.isEnd(height)"),

    FRESH_HEAD(
            scene(4, RUNNING)
                    .slots(3)
                    .blocksIn(1, 3)
                    .losing(Losses.ONE)
                    .with(FRESH_BLOCKS)
                    .only(new Roles(2, List.of(0), -1)),
            scene(4, RUNNING).slots(3).losing(Losses.ONE).with(FRESH_BLOCKS),
            // A block counts as fresh a minute too early.
            "quorum.time.TimeRules | + 2 * WINDOW_MILLIS | + WINDOW_MILLIS"),

    WRONG_CLOCK(
            scene(4, RUNNING).slots(3).blocksIn(3).losing(Losses.ONE).with(Option.WRONG_CLOCK, LATE_LEAK),
            scene(4, RUNNING).slots(3).losing(Losses.ONE).with(Option.WRONG_CLOCK, LATE_LEAK),
            // A fresh head saves two answers.
            "quorum.VotingPermit | + liars + 1 | + liars + (isHeadFresh ? 0 : 1)"),

    TWO_LOSSES_OF_ONE_VALIDATOR(
            scene(4, RUNNING).slots(3).blocksIn(2, 3).losing(Losses.TWICE).only(new Roles(0, List.of(1, 1), -1)),
            scene(4, RUNNING).slots(3).blocksIn(2, 3).losing(Losses.TWICE).with(AHEAD),
            "quorum.VotingPermit | WAIT_SLOTS = 2 | WAIT_SLOTS = 1"),

    TWO_LOSSES_IN_A_ROW(
            scene(4, RUNNING).slots(5).blocksIn(3, 5).losing(Losses.IN_A_ROW).only(new Roles(0, List.of(1, 2), -1)),
            scene(4, RUNNING).slots(5).blocksIn(3, 5).losing(Losses.IN_A_ROW),
            // A validator that has returned answers too low.
            "quorum.Validator | Math.max(slot, own.newestSlot())"
                    + " | own.history() instanceof VoteHistory.Bounded ? 1 : slot"),

    TWO_LOSSES_AROUND_A_CHANGE(
            scene(5, BEFORE_REMOVING)
                    .slots(2, 3)
                    .blocksIn(2)
                    .losing(Losses.IN_A_ROW)
                    .only(new Roles(2, List.of(0, 1), 3)),
            scene(5, BEFORE_REMOVING)
                    .slots(2, 3)
                    .losing(Losses.IN_A_ROW)
                    .only(new Roles(2, List.of(0, 1), 3), new Roles(0, List.of(4, 2), 1)),
            "quorum.VotingPermit | >= bound.fromSlot() - 1 | >= 0");

    final SearchScene shortForm;
    final SearchScene deepForm;
    final Mutant weakened;

    SearchScenes(SearchScene shortForm, SearchScene deepForm, String weakened) {
        this.shortForm = shortForm;
        this.deepForm = deepForm;
        this.weakened = Mutant.of(weakened);
    }

    private static SearchScene scene(int keys, Beginning beginning) {
        return new SearchScene(keys, beginning);
    }
}
