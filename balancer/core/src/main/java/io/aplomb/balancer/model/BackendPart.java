package io.aplomb.balancer.model;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What only a proxy with servers has.
 *
 * @param retries connection attempts after the first
 * @param redispatchInterval {@code option redispatch N}: every Nth retry may change server; a
 *     negative N counts from the last retry, so -1 is only the last; 0 is never
 * @param fullConn connections at which {@code minconn} servers reach their {@code maxconn}; 0: 10 %
 *     of the frontends' maxconn
 * @param rdpCookie name of the cookie of {@code persist rdp-cookie}, null for none
 * @param allBackups {@code option allbackups}
 * @param resilience outlier ejection, circuit breaker and retry budget, null for none of them
 * @param serverStateFile where {@code load-server-state-from-file} leads, null for nowhere
 * @param serversFile where some of its servers come from, null for none
 * @param fastCgi {@code use-fcgi-app}, null for none
 * @param hold {@code option hold}, null where a request without a server fails at once
 */
public record BackendPart(
        Balance balance,
        HashType hashType,
        List<Server> servers,
        List<UseServer> useServers,
        @Nullable CookiePersistence cookie,
        List<PersistRule> persistRules,
        @Nullable String rdpCookie,
        List<StickRule> stickRules,
        HealthCheck check,
        int retries,
        Set<RetryCondition> retryOn,
        int redispatchInterval,
        int fullConn,
        boolean allBackups,
        boolean persistToDown,
        boolean preferLastServer,
        boolean checkCache,
        HttpReuse httpReuse,
        @Nullable Resilience resilience,
        @Nullable String serverStateFile,
        @Nullable ServersFile serversFile,
        @Nullable FastCgiApp fastCgi,
        @Nullable Holding hold) {

    public BackendPart {
        servers = List.copyOf(servers);
        useServers = List.copyOf(useServers);
        persistRules = List.copyOf(persistRules);
        stickRules = List.copyOf(stickRules);
        retryOn = Set.copyOf(retryOn);
    }

    /**
     * Whether the algorithm knows only a server's configured weight and zero: no weight between can
     * be set while it runs (manual 4.2 "balance", "hash-type").
     */
    public boolean hasFixedWeights() {
        return switch (balance) {
            case Balance.StaticRoundRobin _ -> true;
            case Balance.Source _,
                    Balance.Destination _,
                    Balance.Uri _,
                    Balance.UrlParameter _,
                    Balance.Header _,
                    Balance.RdpCookie _,
                    Balance.Hash _ ->
                    hashType.method() == HashType.Method.MAP_BASED;
            case Balance.AddressHash _,
                    Balance.RoundRobin _,
                    Balance.SmoothRoundRobin _,
                    Balance.LeastConnections _,
                    Balance.LeastTime _,
                    Balance.LoadHeader _,
                    Balance.First _,
                    Balance.Random _,
                    Balance.Lblc _,
                    Balance.Lblcr _,
                    Balance.ShortestExpectedDelay _,
                    Balance.NeverQueue _ ->
                    false;
        };
    }

    /** When an idle server connection may carry another client's request ({@code http-reuse}). */
    public enum HttpReuse {
        NEVER,
        SAFE,
        AGGRESSIVE,
        ALWAYS
    }
}
