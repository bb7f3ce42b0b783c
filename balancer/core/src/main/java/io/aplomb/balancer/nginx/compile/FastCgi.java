package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.haproxy.syntax.Section;
import io.aplomb.balancer.haproxy.syntax.SectionKind;
import io.aplomb.balancer.model.DocumentRoot;
import io.aplomb.balancer.model.SiteAction;
import io.aplomb.balancer.nginx.syntax.Directive;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Translator of {@code fastcgi_pass}, which is treated as a {@code proxy_pass} to FastCGI servers
 * with its own set of directives, and of the parameters that they get.
 */
final class FastCgi {
    private static final String PASS = "fastcgi_pass";

    private FastCgi() {}

    /** Returns whether the block itself has the directive. */
    static boolean isUsed(Level level) {
        return level.own().stream().anyMatch(each -> each.is(PASS));
    }

    /** Returns the levels with {@code proxy_} equivalents of the {@code fastcgi_} directives. */
    static Level asProxy(Level level) {
        Level renamed = level.asProxy("fastcgi_", address -> "http://" + address);
        ConfigToken at = level.one(PASS).orElseThrow().name();
        List<Directive> own = new ArrayList<>(renamed.own());
        own.add(Level.directive(at, "proxy_redirect", "off"));
        if (level.isOn("fastcgi_keep_conn", false)) {
            own.add(Level.directive(at, "proxy_set_header", "Connection", ""));
        }
        return new Level(renamed.outer(), own);
    }

    /** Returns the section for all FastCGI backends. Rules compute their parameters. */
    static Section application(ConfigToken at) {
        return new SectionDraft(SectionKind.FCGI_APP, at, "nginx")
                .add(at, "docroot", "/")
                .add(at, "option", "keep-conn")
                .build();
    }

    /**
     * Returns the scope extended by {@code $fastcgi_script_name} and {@code $fastcgi_path_info}.
     */
    static Interpolator variables(Level level, Interpolator text, NginxDiagnostics findings)
            throws InvalidLineException {
        String script = Variables.URI;
        String info = "";
        ConfigToken split = level.value("fastcgi_split_path_info").orElse(null);
        if (split != null) {
            Map<String, String> groups = RegexCaptures.of(Variables.URI, split.text(), false);
            if (!groups.containsKey("2") || groups.containsKey("3")) {
                throw findings.refuse(
                        split,
                        "the expression must have two groups",
                        "write for example: ^(.+?\\.php)(/.*)$");
            }
            String whole =
                    Interpolator.quoted("^(?:(?s:.*?)(?:" + split.text() + ")(?s:.*)|((?s:.*)))");
            script += ",regsub(" + whole + ",'\\1\\3')";
            info = groups.get("2");
        }
        ConfigToken index = level.value("fastcgi_index").orElse(null);
        if (index != null) {
            script += ",regsub('/$'," + Interpolator.quoted("/" + index.text()) + ")";
        }
        return text.with(
                Map.of("fastcgi_script_name", "%[" + script + "]", "fastcgi_path_info", info));
    }

    /** Writes the rule that computes the parameters. The connection adds CONTENT_LENGTH. */
    static void parameters(Level level, SectionDraft rules, RuleCondition guard, Interpolator text)
            throws InvalidLineException {
        Map<Directive, String> values = new LinkedHashMap<>();
        for (Directive line : level.all("fastcgi_param")) {
            if (!line.at(0).is("CONTENT_LENGTH")) {
                values.put(line, text.format(line.at(1)));
            }
        }
        rules.add(
                guard,
                level.one(PASS).orElseThrow().name(),
                formats -> {
                    List<SiteAction.Parameter> all = new ArrayList<>();
                    for (Map.Entry<Directive, String> each : values.entrySet()) {
                        Directive line = each.getKey();
                        all.add(
                                new SiteAction.Parameter(
                                        line.text(0),
                                        formats.data(each.getValue()),
                                        line.text(2).equals("if_not_empty"),
                                        line.at(0).is("SCRIPT_FILENAME")
                                                ? DocumentRoot.parentSegments(each.getValue())
                                                : Integer.MAX_VALUE));
                    }
                    return new SiteAction.SetParameters(
                            all, level.isOn("fastcgi_pass_request_headers", true));
                });
    }
}
