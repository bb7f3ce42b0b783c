package io.aplomb.balancer.upstream.check;

import io.aplomb.balancer.model.CheckStep;
import io.aplomb.balancer.upstream.health.CheckStatus;
import java.io.IOException;

/** The send and expect steps on one connection of a check. */
sealed interface Conversation extends AutoCloseable permits HttpConversation, TcpConversation {
    /**
     * Result of comparing a response with an expectation, before the rule's own status and messages
     * apply.
     *
     * @param status {@code L7OK} if the expectation is met
     * @param code the server's status code, or 0
     */
    record MatchResult(CheckStatus status, int code, String info) {}

    /** Sends the data of a step and discards the previous response. */
    void send(CheckStep step) throws CheckFailure;

    /**
     * Reads until the expectation is met or fails.
     *
     * @throws CheckFailure if there is no response to compare
     */
    MatchResult expect(CheckStep.Expect step, StepText text) throws IOException, CheckFailure;

    /** Reads what is left of the response, so that the server can finish sending it. */
    default void discardResponse() {}

    @Override
    default void close() {}
}
