package io.aplomb.balancer.upstream.dns;

import io.aplomb.balancer.model.HttpAction;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.model.ProxyConfig;
import io.aplomb.balancer.model.Resolvers;
import io.aplomb.balancer.model.Rule;
import io.aplomb.balancer.model.TcpAction;
import java.util.LinkedHashSet;
import java.util.Set;

/** Finds the {@code resolvers} sections that {@code do-resolve} rules use. */
final class DoResolveSections {

    private DoResolveSections() {}

    static Set<Resolvers> in(ProxyConfig config) {
        Set<Resolvers> sections = new LinkedHashSet<>();
        for (Proxy proxy : config.proxies()) {
            for (Rule<HttpAction> rule : proxy.rules().httpRequest()) {
                if (rule.action() instanceof HttpAction.Resolve(var lookup)) {
                    sections.add(lookup.resolvers());
                }
            }
            for (Rule<TcpAction> rule : proxy.rules().tcpRequestContent()) {
                if (rule.action() instanceof TcpAction.Resolve(var lookup)) {
                    sections.add(lookup.resolvers());
                }
            }
        }
        return sections;
    }
}
