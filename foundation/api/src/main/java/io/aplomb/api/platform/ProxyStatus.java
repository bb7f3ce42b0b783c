package io.aplomb.api.platform;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Immutable status of a load balancer process.
 *
 * @param configuration the files it was started with
 * @param uptimeS the uptime in seconds
 * @param connections the number of open connections
 * @param connectionLimit the process-wide connection limit
 * @param certificates those of its certificates that expire first
 * @param bugs null if the process has had none
 */
public record ProxyStatus(
        long processId,
        List<String> configuration,
        long uptimeS,
        long connections,
        long connectionLimit,
        List<FrontendStatus> frontends,
        List<BackendStatus> backends,
        List<CacheStatus> caches,
        List<CertificateStatus> certificates,
        @Nullable Bugs bugs) {

    /** The attribute that a cluster node has while the balancer of its haproxy.cfg serves. */
    public static final String NODE_ATTRIBUTE = "#balancer";

    /**
     * The attribute with which a node gives up {@link #NODE_ATTRIBUTE}, because its clients fail.
     */
    public static final String YIELD_ATTRIBUTE = "#balancer-yields";

    /**
     * The variable of haproxy.cfg that is 1 while the machine's cluster node is in standby, and
     * after a boot until the node has been back for some seconds.
     */
    public static final String STANDBY_VARIABLE = "proc.aplomb_standby";

    public ProxyStatus {
        configuration = List.copyOf(configuration);
        frontends = List.copyOf(frontends);
        backends = List.copyOf(backends);
        caches = List.copyOf(caches);
        certificates = List.copyOf(certificates);
    }

    /**
     * The unexpected exceptions of a process.
     *
     * @param ageMs the time since the last one
     * @param last the root cause of the last one, on one line
     */
    public record Bugs(long count, long ageMs, String last) {}

    /**
     * The state of a certificate that the balancer orders by ACME. Times are in epoch milliseconds.
     *
     * @param names those that are wanted
     * @param missing those of them for which the loaded certificate is not valid
     * @param failure why the last attempt has not given a certificate for all names; empty if it
     *     has, or if another balancer has made it
     * @param endedMs the end of the last attempt, or 0
     * @param nextMs the time of the next one
     */
    public record CertificateOrder(
            List<String> names, List<String> missing, String failure, long endedMs, long nextMs) {
        /** Returns whether the certificate is valid for none of the names. */
        public boolean placeholder() {
            return missing.size() == names.size();
        }

        /** Returns whether no name is missing, and no renewal has failed. */
        public boolean isComplete() {
            return missing.isEmpty() && failure.isEmpty();
        }
    }

    /**
     * A loaded certificate, with its period of validity in epoch milliseconds.
     *
     * @param order null unless the balancer orders it
     */
    public record CertificateStatus(
            String file, long fromMs, long untilMs, @Nullable CertificateOrder order) {
        /** Automatic renewal begins with a third of the lifetime left, and comes first. */
        private static final int LIFETIME_SHARE = 4;

        private static final long MAX_NOTICE_MS = Duration.ofDays(21).toMillis();

        /** Creates the status of a certificate that is not ordered. */
        public CertificateStatus(String file, long fromMs, long untilMs) {
            this(file, fromMs, untilMs, null);
        }

        /** Returns whether it has expired, or will so soon that its renewal is overdue. */
        public boolean needsRenewal(long nowMs) {
            return untilMs - nowMs < Math.min(MAX_NOTICE_MS, (untilMs - fromMs) / LIFETIME_SHARE);
        }
    }

    /**
     * Status of a cache. The counters start when the cache is created.
     *
     * @param objects stored responses, and marks of those that cannot be stored
     * @param hits requests answered with a fresh object
     * @param staleHits requests answered with a stale object, during a refresh or in place of an
     *     error
     * @param misses lookups that were not answered from the cache
     * @param passes requests that bypassed the cache
     * @param invalidated objects removed by purges and bans
     * @param copied objects copied from other balancers
     */
    public record CacheStatus(
            String name,
            long sizeBytes,
            long usedBytes,
            long objects,
            long hits,
            long staleHits,
            long misses,
            long passes,
            long evicted,
            long invalidated,
            long copied) {}

    /**
     * Traffic statistics of a frontend, backend or server. Rates cover the last second; totals
     * count from process start.
     *
     * @param sessions currently open sessions
     * @param requests completed requests, without those for {@code monitor-uri}; 0 in TCP mode
     * @param errors failed connections and responses
     * @param denied requests denied by rules
     * @param serverErrors responses with status 500 or above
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
     * The results of requests, without the failures that their pages or a single client explain.
     *
     * @param succeeded the total of the responses that are not errors
     * @param failed the total of the errors, and of the requests that have ended while they hung
     * @param hanging the requests that hang now
     * @param slowed the total of the successes that were very slow for their pages; 0 for a server
     * @param failingPages the pages that have worked and now fail; none for a server
     */
    public record Outcomes(
            long succeeded,
            long failed,
            long hanging,
            long slowed,
            List<FailingPage> failingPages) {
        /** Copies the list, which an older version does not send. */
        public Outcomes {
            failingPages = List.copyOf(Objects.requireNonNullElse(failingPages, List.of()));
        }

        /** Creates results that say nothing about pages. */
        public Outcomes(long succeeded, long failed, long hanging) {
            this(succeeded, failed, hanging, 0, List.of());
        }
    }

    /**
     * A page that has worked, and whose last requests have all failed.
     *
     * @param name its method and its path, without its query
     * @param failures the number of those requests
     */
    public record FailingPage(String name, long failures) {}

    /**
     * Status of a frontend.
     *
     * @param status {@code OPEN}, {@code STOP} or {@code FULL}
     */
    public record FrontendStatus(String name, String mode, String status, Traffic traffic) {}

    /**
     * Status of a backend.
     *
     * @param status {@code UP} or {@code DOWN}
     * @param queued requests waiting for a server
     * @param downtimeS total downtime since process start, in seconds
     * @param visits the visits since process start; a visit is a client address's series of HTTP
     *     requests, and ends after 30 minutes without one
     * @param outcomes null if the backend does not classify its requests
     */
    public record BackendStatus(
            String name,
            String mode,
            String status,
            long queued,
            long downtimeS,
            Traffic traffic,
            List<ServerStatus> servers,
            long visits,
            @Nullable Outcomes outcomes) {
        public BackendStatus {
            servers = List.copyOf(servers);
        }
    }

    /**
     * Status of a server.
     *
     * @param status as on the statistics page: {@code UP}, {@code DOWN}, {@code UP 1/3}, {@code
     *     MAINT}, {@code DRAIN}, {@code no check}
     * @param check the last check result, such as {@code L7OK/200 in 1ms}
     * @param sinceS seconds since the last status change
     * @param responseMs the mean response time of the last 1024 requests
     * @param ejection why the balancer has taken the server out of rotation although it passes its
     *     health check, such as {@code 5 consecutive failures}; otherwise empty. An ejection does
     *     not change {@code status}.
     * @param outcomes those of the attempts whose client has not chosen the server, without hangs;
     *     null if the backend does not classify its requests
     */
    public record ServerStatus(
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
            Traffic traffic,
            String ejection,
            @Nullable Outcomes outcomes) {
        /** Returns whether the server is out of rotation because it fails real requests. */
        public boolean isEjected() {
            return !ejection.isEmpty();
        }

        /** Returns whether the server has a health check, of which none has ended yet. */
        public boolean awaitsFirstCheck() {
            return check.startsWith("INI");
        }
    }
}
