package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.pattern.PatternSets;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A whole checked configuration: what a reload swaps in at once.
 *
 * @param proxies frontends, backends and listens in file order
 * @param peers {@code peers} sections by name
 * @param userLists user lists by name
 * @param caches {@code cache} sections in file order
 * @param logs rings and forwarders of log lines
 * @param resolvers {@code resolvers} sections in file order
 * @param environment variables the configuration ended with ({@code setenv} included), for {@code
 *     env()} fetches
 * @param patterns those of its ACLs and maps, which rules and the runtime socket may change
 * @param acmeCertificates those that authorities are asked for
 * @param parser reads what is added while it runs
 */
public record ProxyConfig(
        GlobalSettings global,
        List<Proxy> proxies,
        Map<String, PeersSection> peers,
        Map<String, UserList> userLists,
        List<CacheSection> caches,
        LogServices logs,
        List<Resolvers> resolvers,
        HttpClientSettings httpClient,
        Map<String, String> environment,
        PatternSets patterns,
        List<AcmeCertificate> acmeCertificates,
        RuntimeParser parser) {

    public ProxyConfig {
        proxies = List.copyOf(proxies);
        peers = Map.copyOf(peers);
        userLists = Map.copyOf(userLists);
        caches = List.copyOf(caches);
        resolvers = List.copyOf(resolvers);
        environment = Map.copyOf(environment);
        acmeCertificates = List.copyOf(acmeCertificates);
    }

    /** The proxy of that name which can receive traffic from a frontend. */
    public Optional<Proxy> backend(String name) {
        return proxies.stream()
                .filter(proxy -> proxy.backend() != null && proxy.name().equals(name))
                .findFirst();
    }

    /** The proxy of that name which has bind lines. */
    public Optional<Proxy> frontend(String name) {
        return proxies.stream()
                .filter(proxy -> proxy.frontend() != null && proxy.name().equals(name))
                .findFirst();
    }
}
