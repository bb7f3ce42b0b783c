package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.EvaluationStage;
import io.aplomb.balancer.expr.SampleExpression;
import io.aplomb.balancer.model.Forwarded;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Handler for {@code option forwarded} (HAProxy 2.8 manual, 4.2). */
final class ForwardedOption {
    /** The parameters that have an {@code -expr} form, with their default expressions. */
    private static final Map<String, String> DEFAULTS =
            Map.of(
                    "host",
                    "req.fhdr(host)",
                    "by",
                    "dst",
                    "by_port",
                    "dst_port",
                    "for",
                    "src",
                    "for_port",
                    "src_port");

    private static final String CUSTOM = "-expr";

    private final LoadContext load;

    ForwardedOption(LoadContext load) {
        this.load = load;
    }

    void register(Registry<ProxyDraft> registry) {
        registry.onInvertible(
                "option forwarded",
                (line, proxy) -> proxy.http.forwarded = line.isModified() ? null : read(line));
    }

    private Forwarded read(Line line) throws InvalidLineException {
        if (!line.hasNext()) {
            return new Forwarded(
                    true, null, null, new Forwarded.Node(compile(line.keyword(), "src"), null));
        }
        boolean proto = false;
        Map<String, SampleExpression> values = new HashMap<>();
        while (line.hasNext()) {
            ConfigToken token = line.take("a parameter");
            String name = token.text().replaceFirst(CUSTOM + "$", "");
            String standard = DEFAULTS.get(name);
            if (token.is("proto")) {
                proto = true;
            } else if (standard == null) {
                throw line.unknown(
                        token,
                        "parameter",
                        List.of("proto", "host", "by", "by_port", "for", "for_port"));
            } else if (token.is(name)) {
                values.put(name, compile(token, standard));
            } else {
                ConfigToken expression = line.take("a sample expression");
                values.put(name, compile(expression, expression.text()));
            }
        }
        return new Forwarded(
                proto, values.get("host"), node(line, values, "by"), node(line, values, "for"));
    }

    private static Forwarded.@Nullable Node node(
            Line line, Map<String, SampleExpression> values, String name) {
        SampleExpression node = values.get(name);
        SampleExpression port = values.get(name + "_port");
        if (node == null && port != null) {
            line.warning(
                    line.keyword(),
                    "'%s_port' is ignored without '%s'".formatted(name, name),
                    "add: " + name);
        }
        return node == null ? null : new Forwarded.Node(node, port);
    }

    private SampleExpression compile(ConfigToken at, String text) throws InvalidLineException {
        return load.expressions().expression(at, text, EvaluationStage.REQUEST);
    }
}
