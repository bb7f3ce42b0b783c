package io.aplomb.balancer.upstream.health;

/** Outcome of an agent check. */
public sealed interface AgentAnswer {

    /** A complete line was read. @param text the line without its terminator */
    record Line(String text, long durationMs) implements AgentAnswer {}

    /** The connection closed in the middle of a line. */
    record Incomplete(long durationMs) implements AgentAnswer {}

    /** The agent was unreachable or sent nothing; the server's state is unchanged. */
    record Failure(CheckResult result) implements AgentAnswer {}
}
