package dev.rensa.explorer.api.problem;

import dev.rensa.service.http.ProblemCode;

/**
 * The explorer's own error codes with their HTTP statuses. The explorer forwards the codes of nodes unchanged. The lab
 * injects faults into a test network, and a story is the lab's step-by-step demonstration of a double spend.
 */
public enum ExplorerProblem implements ProblemCode {
    BAD_REQUEST(400),
    /** Nodes in neither group would connect the two sides of a network partition. */
    BRIDGES(400),
    EMPTY_PARAMETER(400),
    EMPTY_QUERY(400),
    INVALID_ACTION(400),
    INVALID_ADDRESS(400),
    INVALID_BEHAVIOUR(400),
    INVALID_BODY(400),
    INVALID_CURSOR(400),
    INVALID_HASH(400),
    INVALID_HEIGHT(400),
    INVALID_LANG(400),
    INVALID_POSITION(400),
    INVALID_THEME(400),
    INVALID_TYPES(400),
    MALFORMED(400),
    NO_BODY(400),
    NO_NODES(400),
    /** A node is in both groups of a network partition. */
    NOT_APART(400),
    OUT_OF_RANGE(400),
    QUERY_TOO_LONG(400),
    REPEATED_PARAMETER(400),
    SIZE_LIMIT(400),
    UNKNOWN_NODE(400),

    NO_RECEIPT(404),
    NO_STORY(404),
    NO_VALIDATORS(404),
    NOT_MINED(404),
    POSITION_BEYOND_BLOCK(404),
    UNKNOWN_ASSET(404),
    UNKNOWN_BLOCK(404),
    UNKNOWN_FINALITY(404),
    UNKNOWN_HOLD(404),
    UNKNOWN_TRANSACTION(404),

    LAB_OFF(409),

    /** The story has not started, is running a step, or has ended. */
    NO_STEP(409),
    NO_TEST_COINS(409),
    STORY_UNDER_WAY(409),

    HISTORY_DELETED(410),

    HISTORY_MISSING(503),
    INDEX_UNAVAILABLE(503),
    NO_CHAIN_YET(503),
    NO_NODE_ANSWERS(503),
    TOO_MANY_CLIENTS(503);

    private final int status;

    ExplorerProblem(int status) {
        this.status = status;
    }

    @Override
    public int status() {
        return status;
    }
}
