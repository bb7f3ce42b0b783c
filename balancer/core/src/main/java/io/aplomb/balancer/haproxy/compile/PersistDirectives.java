package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.EvaluationStage;
import io.aplomb.balancer.expr.acl.Condition;
import io.aplomb.balancer.model.PersistRule;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;

/**
 * Handlers for {@code force-persist}, {@code ignore-persist} and {@code persist rdp-cookie} (manual
 * 4.2).
 */
final class PersistDirectives {

    private static final String DEFAULT_RDP_COOKIE = "msts";

    private final LoadContext load;

    PersistDirectives(LoadContext load) {
        this.load = load;
    }

    void register(Registry<ProxyDraft> registry) {
        registry.on(
                "force-persist", (line, proxy) -> exception(line, proxy, PersistRule.Kind.FORCE));
        registry.on(
                "ignore-persist", (line, proxy) -> exception(line, proxy, PersistRule.Kind.IGNORE));
        registry.on("persist rdp-cookie", PersistDirectives::rdpCookie);
    }

    private void exception(Line line, ProxyDraft proxy, PersistRule.Kind kind)
            throws InvalidLineException {
        Condition condition =
                load.expressions().optionalCondition(line, proxy, EvaluationStage.REQUEST);
        if (condition == null) {
            throw line.missing("'if' or 'unless' with a condition");
        }
        proxy.backend.persistRules.add(new PersistRule(kind, condition));
    }

    /** Handles {@code persist rdp-cookie(NAME)}, where the name is part of the keyword token. */
    private static void rdpCookie(Line line, ProxyDraft proxy) throws InvalidLineException {
        ConfigToken token = line.last();
        int open = token.text().indexOf('(');
        if (open >= 0 && !token.text().endsWith(")")) {
            throw line.error(token, "missing ')' after the name of the cookie");
        }
        String name = open < 0 ? "" : token.text().substring(open + 1, token.text().length() - 1);
        line.end();
        proxy.backend.rdpCookie = name.isEmpty() ? DEFAULT_RDP_COOKIE : name;
    }
}
