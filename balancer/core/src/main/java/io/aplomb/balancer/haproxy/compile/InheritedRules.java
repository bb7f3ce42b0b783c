package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.ArgumentType;
import io.aplomb.balancer.haproxy.syntax.Section;
import io.aplomb.base.SourcePosition;
import io.aplomb.base.config.ConfigToken;
import java.util.IdentityHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Check that the rules of a {@code defaults} section are inherited by frontends or by backends but
 * not both, since a request would then run them twice (manual 4).
 */
final class InheritedRules {

    private final Expressions expressions;
    private final Findings findings;
    private final IdentityHashMap<ProxyDraft, Section> firstInheritors = new IdentityHashMap<>();

    InheritedRules(LoadContext load) {
        this.expressions = load.expressions();
        this.findings = new Findings(load.diagnostics());
    }

    /** Checks one inheriting section. Must be called in file order. */
    void check(Section inheritor, ProxyDraft defaults) {
        if (defaults.rules.all().findAny().isEmpty()) {
            return;
        }
        Section first = firstInheritors.putIfAbsent(defaults, inheritor);
        if (first == null) {
            checkTables(defaults);
            checkServers(defaults);
        }
        String conflict = conflict(inheritor, first == null ? inheritor : first, defaults.rules);
        if (conflict != null) {
            findings.error(
                    Findings.nameOf(inheritor),
                    "'%s' cannot inherit the rules of '%s': %s"
                            .formatted(inheritor.label(), defaults.section.label(), conflict),
                    "name other defaults with 'from', and write the rules in this section");
        }
    }

    private static @Nullable String conflict(Section inheritor, Section first, RulesDraft rules) {
        boolean frontend = inheritor.kind().hasFrontend();
        if (frontend == inheritor.kind().hasBackend()) {
            return "only a frontend or a backend can";
        }
        if (first.kind().hasFrontend() != frontend && first.kind().hasBackend() == frontend) {
            return "'%s' already does, and they can apply to frontends or backends, not both"
                    .formatted(first.label());
        }
        if (frontend) {
            return rules.tcpResponseContent.isEmpty() ? null : "'tcp-response' is for backends";
        }
        return rules.tcpRequestConnection.isEmpty() && rules.tcpRequestSession.isEmpty()
                ? null
                : "'tcp-request connection' and 'tcp-request session' are for frontends";
    }

    private void checkTables(ProxyDraft defaults) {
        for (Expressions.TableUse use : expressions.ownTables()) {
            if (use.proxy() == defaults) {
                findings.error(
                        use.at(), "a rule in defaults must name its table", "add: table NAME");
            }
        }
    }

    private void checkServers(ProxyDraft defaults) {
        for (Expressions.Use use : expressions.uses()) {
            String name = use.reference().name();
            if (use.reference().type() == ArgumentType.SERVER
                    && !name.contains("/")
                    && defaults.rules.all().anyMatch(rule -> isOnLine(use.at(), rule.position()))) {
                findings.error(
                        use.at(),
                        "a rule in defaults must name the backend of server '%s'".formatted(name),
                        "write: BACKEND/" + name);
            }
        }
    }

    private static boolean isOnLine(ConfigToken token, SourcePosition line) {
        return token.position().line() == line.line()
                && token.position().file().equals(line.file());
    }
}
