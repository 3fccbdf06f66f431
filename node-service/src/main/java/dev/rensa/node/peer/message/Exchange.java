package dev.rensa.node.peer.message;

import org.jspecify.annotations.Nullable;

/**
 * The role of a message type in a request-response exchange, and its cost for the receiver.
 *
 * @param request the request type that it answers; null for unsolicited messages
 */
record Exchange(Kind kind, WorkCost cost, @Nullable FrameType request) {

    enum Kind {
        NOTICE,
        REQUEST,
        REQUEST_IN_ORDER,
        ANSWER
    }

    /** An unsolicited message. */
    static final Exchange NOTICE = notice(WorkCost.USUAL);

    /** An unsolicited message. */
    static Exchange notice(WorkCost cost) {
        return new Exchange(Kind.NOTICE, cost, null);
    }

    /** A request. The sender asks another peer if it times out. */
    static Exchange request(WorkCost cost) {
        return new Exchange(Kind.REQUEST, cost, null);
    }

    /** A request that always gets one response, in request order. */
    static Exchange requestInOrder(WorkCost cost) {
        return new Exchange(Kind.REQUEST_IN_ORDER, cost, null);
    }

    /** A response that is allowed only after this request. */
    static Exchange answerTo(FrameType request) {
        return new Exchange(Kind.ANSWER, WorkCost.NONE, request);
    }
}
