package io.aplomb.balancer.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a backend's checks do once connected: a script. Named checks ({@code option redis-check} and
 * kin) compile to one.
 *
 * @param steps empty for a bare connection
 * @param disableOn404 an answer 404 of a server that is up makes it stop: no new clients
 * @param sendState requests tell the server how it is seen ({@code X-Haproxy-Server-State})
 * @param program what a check of kind {@code PROGRAM} runs, null for the others
 */
public record HealthCheck(
        Kind kind,
        List<CheckStep> steps,
        boolean logTransitions,
        boolean disableOn404,
        boolean sendState,
        @Nullable Program program) {

    public static final HealthCheck CONNECT_ONLY =
            new HealthCheck(Kind.CONNECT, List.of(), false, false, false, null);

    public HealthCheck {
        steps = List.copyOf(steps);
    }

    /**
     * A program whose exit code 0 says that the server is well (manual 4.2 "external-check").
     *
     * @param path the program's {@code PATH}, in which it is also looked for
     * @param listener first address the section listens on, null for none
     */
    public record Program(String command, String path, @Nullable EndpointSpec listener) {}

    /** Which vocabulary of check statuses the steps report in. */
    public enum Kind {
        /** Connection (and TLS handshake) only: L4OK or L6OK. */
        CONNECT,
        /** {@code option httpchk}. */
        HTTP,
        /** {@code option tcp-check}. */
        TCP,
        /** A built-in script: {@code option redis-check}, {@code ssl-hello-chk} and their kin. */
        PROTOCOL,
        /** {@code option external-check}. */
        PROGRAM
    }
}
