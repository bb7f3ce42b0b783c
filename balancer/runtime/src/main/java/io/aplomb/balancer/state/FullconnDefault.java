package io.aplomb.balancer.state;

import io.aplomb.balancer.expr.log.LogFormat;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.model.UseBackend;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Computes the default {@code fullconn} (manual 4.2): a tenth of the combined {@code maxconn} of
 * all frontends that can route to a backend. Backend names computed per request are ignored.
 */
final class FullconnDefault {

    private static final int SHARE = 10;

    private final Map<String, Integer> connections = new HashMap<>();

    FullconnDefault(Collection<FrontendRuntime> frontends) {
        for (FrontendRuntime frontend : frontends) {
            if (!frontend.config().disabled()) {
                for (String backend : backends(frontend)) {
                    connections.merge(backend, frontend.maxConn(), Integer::sum);
                }
            }
        }
    }

    static Set<String> backends(FrontendRuntime frontend) {
        Proxy.FrontendPart part = frontend.part();
        Set<String> names = new HashSet<>();
        for (UseBackend rule : part.useBackends()) {
            LogFormat name = rule.backendName();
            if (name.expressions().isEmpty() && name.variables().isEmpty()) {
                names.add(name.source());
            }
        }
        String fallback = part.defaultBackend();
        names.add(fallback == null ? frontend.name() : fallback);
        return names;
    }

    /** Returns the default for a backend, which is at least 1. */
    int of(Proxy backend) {
        int reaching = connections.getOrDefault(backend.name(), 0);
        return Math.max(1, Math.ceilDiv(reaching, SHARE));
    }
}
