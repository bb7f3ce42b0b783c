package io.aplomb.balancer.upstream.health;

import io.aplomb.balancer.model.BackendPart;
import io.aplomb.balancer.model.Server;
import io.aplomb.balancer.model.ServerCheck;

/**
 * Configuration of one server's health state machine.
 *
 * @param backend the backend name used in log lines
 * @param weight the configured weight
 * @param fixedWeights whether the balancing algorithm cannot change weights at run time
 * @param logChecks {@code option log-health-checks}
 */
public record HealthSettings(
        String backend,
        String server,
        boolean backup,
        int weight,
        boolean fixedWeights,
        ServerCheck check,
        long slowStartMs,
        boolean disabled,
        boolean logChecks) {

    /** Extracts the settings from a server's configuration. */
    public static HealthSettings of(String backend, Server server, BackendPart part) {
        return new HealthSettings(
                backend,
                server.name(),
                server.backup(),
                server.weight(),
                part.hasFixedWeights(),
                server.check(),
                server.slowStartMs(),
                server.disabled(),
                part.check().logTransitions());
    }

    String fullName() {
        return backend + "/" + server;
    }

    /** Returns the name used in logs, such as "Server be/s" or "Backup Server be/s". */
    String logName() {
        return (backup ? "Backup Server " : "Server ") + fullName();
    }
}
