package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.model.CheckStep;
import io.aplomb.balancer.model.HealthCheck;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Handlers for {@code tcp-check ...} and {@code option tcp-check} (manual 4.2). */
final class TcpCheckDirectives {

    private final LoadContext load;
    private final CheckRules rules;

    TcpCheckDirectives(LoadContext load) {
        this.load = load;
        this.rules = new CheckRules(load);
    }

    void register(Registry<ProxyDraft> registry) {
        kind(registry, "option tcp-check", HealthCheck.Kind.TCP);

        registry.on(
                "tcp-check comment",
                (line, proxy) -> add(proxy, new CheckStep.Comment(line.restText("a text"))));
        registry.on("tcp-check connect", (line, proxy) -> add(proxy, rules.connect(line)));
        registry.on(
                "tcp-check expect",
                (line, proxy) -> add(proxy, new CheckExpectation(load, false).read(line)));
        registry.on(
                "tcp-check send",
                (line, proxy) -> {
                    ConfigToken data = line.take("a text");
                    add(proxy, new CheckStep.Send(comment(line), CheckRules.bytes(data.text())));
                });
        registry.on(
                "tcp-check send-binary",
                (line, proxy) -> {
                    ConfigToken data = line.take("hexadecimal digits");
                    add(
                            proxy,
                            new CheckStep.Send(comment(line), CheckRules.hexadecimal(line, data)));
                });
        registry.on("tcp-check send-lf", (line, proxy) -> sendFormat(line, proxy, false));
        registry.on("tcp-check send-binary-lf", (line, proxy) -> sendFormat(line, proxy, true));
        for (String action : new String[] {"set-var", "set-var-fmt", "unset-var"}) {
            registry.on(
                    "tcp-check " + action,
                    (line, proxy) -> {
                        line.unread();
                        add(proxy, rules.variable(line, action));
                    });
        }
    }

    private static void kind(Registry<ProxyDraft> registry, String option, HealthCheck.Kind kind) {
        registry.onInvertible(
                option,
                (line, proxy) -> {
                    line.end();
                    proxy.backend.check.kind = line.isModified() ? HealthCheck.Kind.CONNECT : kind;
                    proxy.backend.check.protocolSteps = null;
                });
    }

    private static void add(ProxyDraft proxy, CheckStep step) {
        proxy.backend.check.ownTcpSteps().add(step);
    }

    private void sendFormat(Line line, ProxyDraft proxy, boolean binary)
            throws InvalidLineException {
        var format = rules.format(line);
        add(proxy, new CheckStep.SendFormat(comment(line), format, binary));
    }

    private static @Nullable String comment(Line line) throws InvalidLineException {
        if (!line.hasNext()) {
            return null;
        }
        line.oneOf("parameter", List.of("comment"));
        String comment = line.text("a text");
        line.end();
        return comment;
    }
}
