package io.aplomb.balancer.state;

import io.aplomb.balancer.upstream.health.HealthEffect.MailLevel;
import io.aplomb.balancer.upstream.health.HealthEffect.Severity;
import java.util.List;

/**
 * Actions that remain to be performed outside the backend's lock after a server's health has
 * changed.
 */
public record HealthOutcome(
        List<Line> lines,
        boolean shutdownSessions,
        boolean shutdownBackupSessions,
        boolean changed) {

    static final HealthOutcome NOTHING = new HealthOutcome(List.of(), false, false, false);

    public HealthOutcome {
        lines = List.copyOf(lines);
    }

    /** A complete log line. */
    public record Line(Severity severity, String text, MailLevel mailLevel) {}
}
