package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.model.NginxScope;
import io.aplomb.balancer.nginx.syntax.Directive;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Translator of the directives that replace upstream addresses in redirects and cookies with the
 * proxy's.
 */
final class ResponseRewrites {

    private final SectionDraft rules;
    private final NginxDiagnostics findings;

    ResponseRewrites(SectionDraft rules, NginxDiagnostics findings) {
        this.rules = rules;
        this.findings = findings;
    }

    /**
     * Writes {@code proxy_redirect default}.
     *
     * @param path the path part of the address
     */
    void ownAddress(
            Location location, String address, String path, RuleCondition guard, Interpolator text)
            throws InvalidLineException {
        List<Directive> directives = location.level().all("proxy_redirect");
        if (directives.isEmpty()
                || directives.stream().anyMatch(each -> each.text(0).equals("default"))) {
            String from = path.isEmpty() ? address + "/" : address;
            redirect(
                    location.at(),
                    from,
                    path.isEmpty() ? "/" : location.pattern(),
                    guard,
                    location.level(),
                    text);
        }
    }

    /** Writes the directives with an explicit pattern and replacement. */
    void write(Level level, RuleCondition guard, Interpolator text) throws InvalidLineException {
        for (Directive each : pairs(level, "proxy_redirect")) {
            if (each.text(0).startsWith("~")) {
                redirectMatching(each, guard, level, text);
            } else {
                redirect(each.at(1), each.text(0), each.text(1), guard, level, text);
            }
        }
        cookies(
                pairs(level, "proxy_cookie_domain"),
                "(?i:domain=)\\.?(?i:%s)(;.*|)",
                "Domain=",
                guard,
                text);
        cookies(pairs(level, "proxy_cookie_path"), "(?i:path=)%s(.*)", "Path=", guard, text);
    }

    private List<Directive> pairs(Level level, String name) throws InvalidLineException {
        List<Directive> pairs =
                level.all(name).stream().filter(each -> each.arguments().size() == 2).toList();
        for (Directive each : pairs) {
            if (each.text(0).startsWith("~")
                    ? !each.is("proxy_redirect")
                    : Interpolator.hasVariables(each.text(0))) {
                throw findings.refuse(
                        each.at(0),
                        "only literal text can be replaced here",
                        "write the text without regular expressions or variables");
            }
        }
        return pairs;
    }

    private void cookies(
            List<Directive> lines,
            String attribute,
            String name,
            RuleCondition guard,
            Interpolator text)
            throws InvalidLineException {
        for (Directive line : lines) {
            String from = line.text(0).replaceFirst("^\\.", "");
            String to = "\\1" + name + text.formatForResponse(line.at(1)) + "\\2";
            String pattern = "^(.*?; *)" + attribute.replace("%s", quoteRegex(from)) + "$";
            rules.add(
                    guard,
                    line.at(0),
                    "http-response",
                    "replace-header",
                    "Set-Cookie",
                    pattern,
                    to);
        }
    }

    private void redirect(
            ConfigToken at,
            String from,
            String to,
            RuleCondition guard,
            Level level,
            Interpolator text)
            throws InvalidLineException {
        replace(
                at,
                "^" + quoteRegex(from) + "(.*)$",
                text.formatForResponse(at, to) + "\\1",
                guard,
                level,
                text);
    }

    /** Rewrites Location. As in nginx, a path becomes an absolute URL. */
    private void replace(
            ConfigToken at,
            String pattern,
            String format,
            RuleCondition guard,
            Level level,
            Interpolator text)
            throws InvalidLineException {
        NginxScope.Redirects redirects = ScopeReader.redirects(level);
        String origin =
                !format.startsWith("/") || !redirects.absolute()
                        ? ""
                        : "$scheme://"
                                + (redirects.usesServerName() ? "${server_name}" : "${host}")
                                + (redirects.usesPort() ? "${redirect_port}" : "");
        rules.add(
                guard,
                at,
                "http-response",
                "replace-header",
                "Location",
                pattern,
                text.formatForResponse(at, origin) + format);
    }

    /** Writes a {@code proxy_redirect} whose pattern is a regular expression. */
    private void redirectMatching(
            Directive line, RuleCondition guard, Level level, Interpolator text)
            throws InvalidLineException {
        String expression = line.text(0).replaceFirst("^~\\*", "~(?i)").substring(1);
        Map<String, String> groups = new HashMap<>();
        for (int group = 1; group <= 9; group++) {
            groups.put("" + group, "\\" + group);
        }
        replace(
                line.at(0),
                "^.*?(?:" + expression + ").*$",
                text.with(groups).formatForResponse(line.at(1)),
                guard,
                level,
                text);
    }

    /** Returns a regular expression that matches the text literally. */
    private static String quoteRegex(String text) {
        return text.replaceAll("([^A-Za-z0-9/_:-])", "\\\\$1");
    }
}
