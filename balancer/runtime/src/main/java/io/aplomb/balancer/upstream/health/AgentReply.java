package io.aplomb.balancer.upstream.health;

/** Outcome of an agent check. */
public sealed interface AgentReply {

    /**
     * A complete line was read.
     *
     * @param text the line without its terminator
     */
    record Line(String text, long durationMs) implements AgentReply {}

    /** The connection closed in the middle of a line. */
    record Incomplete(long durationMs) implements AgentReply {}

    /** The agent was unreachable or sent nothing; the server's state is unchanged. */
    record Failure(CheckResult result) implements AgentReply {}
}
