package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.expr.EvaluationStage;
import io.aplomb.balancer.expr.facts.VariableName;
import io.aplomb.balancer.expr.log.LogFormat;
import io.aplomb.balancer.expr.log.LogUse;
import io.aplomb.balancer.model.SiteAction;
import io.aplomb.balancer.nginx.syntax.Directive;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;

/** Translator of {@code auth_request} and {@code auth_request_set}. */
final class AuthRequests {
    private static final String HEADER = "upstream_http_";
    private static final String COOKIE = "upstream_cookie_";

    private AuthRequests() {}

    /** Returns the URI of a block's subrequest, if it has one. */
    static Optional<ConfigToken> uri(Level level) {
        return level.value("auth_request").filter(token -> !token.is("off"));
    }

    static void write(Level level, SectionDraft rules, RuleCondition guard, Interpolator text)
            throws InvalidLineException {
        ConfigToken uri = uri(level).orElseThrow();
        Map<VariableName, String> values = new HashMap<>();
        for (Directive line : level.all("auth_request_set")) {
            VariableName name =
                    VariableName.parse(Variables.storageName(line.text(0).replace("$", "")));
            if (name != null) {
                values.put(name, text.with(ofResponse(line.text(1))).format(line.at(1)));
            }
        }
        rules.add(
                guard,
                uri,
                formats -> {
                    Map<VariableName, LogFormat> assignments = new HashMap<>();
                    for (Map.Entry<VariableName, String> each : values.entrySet()) {
                        assignments.put(
                                each.getKey(),
                                formats.compile(
                                        each.getValue(), LogUse.DATA, EvaluationStage.RESPONSE));
                    }
                    return new SiteAction.Authorize(uri.text(), assignments);
                });
    }

    /** Returns the formats of the variables in a text that refer to the subrequest's response. */
    private static Map<String, String> ofResponse(String value) {
        Map<String, String> formats = new HashMap<>(Map.of("upstream_status", "%[status]"));
        for (Matcher used = Interpolator.variablesIn(value); used.find(); ) {
            String name = Interpolator.name(used);
            if (name.startsWith(HEADER) || name.startsWith("sent_http_")) {
                String field = name.substring(name.indexOf("http_") + "http_".length());
                formats.put(name, "%[res.fhdr(" + field.replace('_', '-') + ",1)]");
            } else if (name.startsWith(COOKIE)) {
                formats.put(name, "%[res.cook(" + name.substring(COOKIE.length()) + ")]");
            }
        }
        return formats;
    }
}
