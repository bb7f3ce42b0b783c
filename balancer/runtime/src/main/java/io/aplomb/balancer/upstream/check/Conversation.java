package io.aplomb.balancer.upstream.check;

import io.aplomb.balancer.model.CheckStep;
import io.aplomb.balancer.upstream.health.CheckStatus;
import java.io.IOException;

/** What is sent and expected on one connection of a check. */
sealed interface Conversation extends AutoCloseable permits HttpConversation, TcpConversation {
    /**
     * How an answer compares with an expectation, before the rule's own status and texts apply.
     *
     * @param status {@code L7OK} when it is met
     * @param code the server's own, 0 for none
     */
    record Finding(CheckStatus status, int code, String info) {}

    /** Sends what a step says; what was answered before is forgotten. */
    void send(CheckStep step) throws CheckFailure;

    /**
     * Reads until the expectation is decided.
     *
     * @throws CheckFailure when there is no answer to compare
     */
    Finding expect(CheckStep.Expect step, StepText text) throws IOException, CheckFailure;

    @Override
    default void close() {}
}
