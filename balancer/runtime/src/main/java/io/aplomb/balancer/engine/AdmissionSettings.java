package io.aplomb.balancer.engine;

import io.aplomb.balancer.expr.acl.Acl;
import io.aplomb.balancer.expr.acl.Condition;
import io.aplomb.balancer.expr.acl.Criterion;
import io.aplomb.balancer.expr.pattern.PatternSet;
import io.aplomb.balancer.expr.pattern.PatternView;
import io.aplomb.balancer.listener.EntryPoint;
import io.aplomb.balancer.model.Bind;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.model.Rule;
import io.aplomb.balancer.model.TcpAction;
import io.aplomb.balancer.transport.TlsContexts;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Settings that are evaluated once per connection, before its first request. A reload moves a
 * keep-alive connection to the new configuration only if these are unchanged. The rules are
 * compared rather than run again, because they update counters and read rates that have since
 * changed.
 */
final class AdmissionSettings {

    private record Preamble(
            String frontend,
            Proxy.Mode mode,
            boolean proxyHeader,
            int netScalerMagic,
            boolean tls,
            Bind.@Nullable Protocol protocol) {}

    private final Bind bind;
    private final TlsContexts tls;
    private final Preamble preamble;

    /**
     * The rules as text without source positions, because compiled expressions use identity
     * equality.
     */
    private final List<String> rules = new ArrayList<>();

    private final List<PatternSet> patterns = new ArrayList<>();

    AdmissionSettings(EntryPoint entrance) {
        Proxy frontend = entrance.frontend().config();
        bind = entrance.listener().bind();
        tls = entrance.session().tls();
        preamble =
                new Preamble(
                        frontend.name(),
                        frontend.mode(),
                        bind.acceptProxy(),
                        bind.options().netScalerMagic(),
                        bind.tls() != null,
                        bind.protocol());
        add("connection", frontend.rules().tcpRequestConnection());
        add("session", frontend.rules().tcpRequestSession());
        if (!entrance.isHttp()) {
            add("content", frontend.rules().tcpRequestContent());
        }
        for (PatternSet map : entrance.session().proxies().config().patterns().maps()) {
            String file = String.valueOf(map.file());
            if (rules.stream().anyMatch(text -> text.contains(file))) {
                patterns.add(map);
            }
        }
    }

    boolean isSameAs(AdmissionSettings previous) {
        return preamble.equals(previous.preamble)
                && rules.equals(previous.rules)
                && patterns.size() == previous.patterns.size()
                && IntStream.range(0, patterns.size())
                        .allMatch(i -> patterns.get(i).isSameAs(previous.patterns.get(i)))
                && (!preamble.tls() || tls.admitsAs(bind, previous.tls, previous.bind));
    }

    private void add(String layer, List<Rule<TcpAction>> ofLayer) {
        for (Rule<TcpAction> rule : ofLayer) {
            rules.add(layer + " " + rule.action());
            Condition condition = rule.condition();
            if (condition != null) {
                rules.add((condition.unless() ? "unless " : "if ") + condition.source());
                condition.acls().forEach(this::add);
            }
        }
    }

    private void add(Acl acl) {
        for (Criterion criterion : acl.criteria()) {
            rules.add(acl.name() + " " + criterion.expression().source());
            for (PatternView view : criterion.patterns()) {
                rules.add(view.method() + (view.ignoresCase() ? " -i" : ""));
                patterns.add(view.set());
            }
        }
    }
}
