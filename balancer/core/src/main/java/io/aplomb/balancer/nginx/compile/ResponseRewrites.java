package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.nginx.syntax.Directive;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.List;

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
            redirect(location.at(), from, path.isEmpty() ? "/" : location.pattern(), guard, text);
        }
    }

    /** Writes the directives with an explicit pattern and replacement. */
    void write(Level level, RuleCondition guard, Interpolator text) throws InvalidLineException {
        for (Directive each : pairs(level, "proxy_redirect")) {
            redirect(each.at(1), each.text(0), each.text(1), guard, text);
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
            if (each.text(0).startsWith("~") || Interpolator.hasVariables(each.text(0))) {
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
            ConfigToken at, String from, String to, RuleCondition guard, Interpolator text)
            throws InvalidLineException {
        // As in nginx, a replacement that is a path becomes an absolute URL.
        String absolute = to.startsWith("/") ? "$scheme://$host${redirect_port}" + to : to;
        rules.add(
                guard,
                at,
                "http-response",
                "replace-header",
                "Location",
                "^" + quoteRegex(from) + "(.*)$",
                text.formatForResponse(at, absolute) + "\\1");
    }

    /** Returns a regular expression that matches the text literally. */
    private static String quoteRegex(String text) {
        return text.replaceAll("([^A-Za-z0-9/_:-])", "\\\\$1");
    }
}
