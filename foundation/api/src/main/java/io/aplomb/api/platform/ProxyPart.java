package io.aplomb.api.platform;

import java.util.List;

/**
 * A load balancer process.
 *
 * @param configuration the files that it was started with
 * @param uptimeS in seconds
 * @param connections that are open
 * @param connectionLimit of the process
 */
public record ProxyPart(
        long processId,
        List<String> configuration,
        long uptimeS,
        long connections,
        long connectionLimit,
        List<FrontendPart> frontends,
        List<BackendPart> backends) {

    /** Keeps copies. */
    public ProxyPart {
        configuration = List.copyOf(configuration);
        frontends = List.copyOf(frontends);
        backends = List.copyOf(backends);
    }

    /**
     * What flows through a frontend, a backend or a server. Rates are those of the last second; all
     * others count from the start.
     *
     * @param sessions that are open
     * @param requests answered; 0 where the mode is TCP
     * @param errors connections and answers that failed
     * @param denied by rules
     * @param serverErrors answers with a status of 500 and above
     */
    public record Traffic(
            long sessions,
            long sessionRate,
            long requests,
            long requestRate,
            long bytesIn,
            long bytesOut,
            long errors,
            long denied,
            long clientErrors,
            long serverErrors) {}

    /**
     * Where clients come in.
     *
     * @param status {@code OPEN}, {@code STOP} or {@code FULL}
     */
    public record FrontendPart(String name, String mode, String status, Traffic traffic) {}

    /**
     * Servers that do the same.
     *
     * @param status {@code UP} or {@code DOWN}
     * @param queued requests that wait for a server
     * @param downtimeS how long it was down since the start, in seconds
     */
    public record BackendPart(
            String name,
            String mode,
            String status,
            long queued,
            long downtimeS,
            Traffic traffic,
            List<ServerPart> servers) {
        /** Keeps a copy. */
        public BackendPart {
            servers = List.copyOf(servers);
        }
    }

    /**
     * A server.
     *
     * @param status as the statistics page has it: {@code UP}, {@code DOWN}, {@code UP 1/3}, {@code
     *     MAINT}, {@code DRAIN}, {@code no check}
     * @param check the last check in words, {@code L7OK/200 in 1ms}
     * @param sinceS since when the status is so, in seconds
     * @param responseMs mean of the last 1024 requests
     */
    public record ServerPart(
            String name,
            String address,
            String status,
            String check,
            int weight,
            boolean backup,
            long queued,
            long sinceS,
            long downtimeS,
            long responseMs,
            Traffic traffic) {}
}
