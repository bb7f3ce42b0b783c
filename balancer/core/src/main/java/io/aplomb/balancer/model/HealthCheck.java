package io.aplomb.balancer.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Script that a backend's health checks run. Built-in checks such as {@code option redis-check}
 * also compile to a script.
 *
 * @param steps empty for a connect-only check
 * @param disableOn404 whether a 404 response drains a server that is up, so that it gets no new
 *     clients
 * @param sendState whether check requests report the server's state ({@code
 *     X-Haproxy-Server-State})
 * @param program the program of a {@code PROGRAM} check, otherwise null
 */
public record HealthCheck(
        Kind kind,
        List<CheckStep> steps,
        boolean logTransitions,
        boolean disableOn404,
        boolean sendState,
        @Nullable Program program) {

    public HealthCheck {
        steps = List.copyOf(steps);
    }

    /**
     * External program that exits with 0 if the server is healthy (manual 4.2 "external-check").
     *
     * @param path the program's {@code PATH}, also used to locate it
     * @param listener the section's first listening address, or null
     */
    public record Program(String command, String path, @Nullable EndpointSpec listener) {}

    /** Kind of check, which determines the status codes that it reports. */
    public enum Kind {
        /** Connection (and TLS handshake) only: L4OK or L6OK. */
        CONNECT,
        /** {@code option httpchk}. */
        HTTP,
        /** {@code option tcp-check}. */
        TCP,
        /** A built-in script, such as {@code option redis-check} or {@code ssl-hello-chk}. */
        PROTOCOL,
        /** {@code option external-check}. */
        PROGRAM
    }
}
