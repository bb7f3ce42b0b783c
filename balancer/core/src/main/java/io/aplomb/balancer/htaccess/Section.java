package io.aplomb.balancer.htaccess;

import io.aplomb.balancer.expr.convert.PathText;
import io.aplomb.balancer.expr.value.RegexMatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The rules of a whole {@code .htaccess} file, or of one {@code <Files>} in it. It does not change
 * once the file has been read.
 */
final class Section {
    private static final Map<String, Integer> STATUSES =
            Map.of("permanent", 301, "temp", 302, "seeother", 303, "gone", 410);

    final Visit.Test scope;
    final List<Requirements> requirements = new ArrayList<>();
    final List<Assignment> assignments = new ArrayList<>();
    final List<Redirect> redirects = new ArrayList<>();
    final List<Containment> containments = new ArrayList<>();
    @Nullable HostRules hosts;
    @Nullable Boolean runsScripts;

    /** The first line that cannot be interpreted, for which the whole scope is refused. */
    @Nullable RuleException problem;

    Section(Visit.Test scope) {
        this.scope = scope;
    }

    /** Returns the status that a number or a keyword names, or 0. */
    static int status(String word) {
        return word.matches("[3-5]\\d\\d")
                ? Integer.parseInt(word)
                : STATUSES.getOrDefault(word, 0);
    }

    /** A directive of mod_setenvif. */
    record Assignment(String attribute, Line.Expression pattern, List<String> variables) {
        static Assignment read(Line line) throws RuleException {
            int at = line.key().startsWith("browser") ? 0 : 1;
            return new Assignment(
                    at == 0 ? "user-agent" : line.keyword(0),
                    line.expression(line.argument(at), line.key().endsWith("nocase")),
                    line.from(at + 1));
        }

        void apply(Visit visit) throws RuleException {
            Request request = visit.request();
            String value =
                    switch (attribute) {
                        case "remote_addr", "remote_host" -> request.address();
                        case "request_method" -> request.method();
                        case "request_protocol" -> request.protocol();
                        case "request_uri" -> request.path();
                        default ->
                                request.fields()
                                        .getOrDefault(
                                                attribute,
                                                visit.environment().getOrDefault(attribute, ""));
                    };
            RegexMatch match = pattern.find(value);
            if (match != null) {
                variables.forEach(
                        each -> visit.assign(Template.withGroups(each, match, it -> it), "=", "1"));
            }
        }
    }

    /** A directive of mod_alias. */
    record Redirect(int status, Line.Expression pattern, String target) {
        static Redirect read(Line line) throws RuleException {
            int named = Section.status(line.keyword(0));
            int at = named == 0 ? 0 : 1;
            int status = named != 0 ? named : line.key().endsWith("permanent") ? 301 : 302;
            String path = line.argument(at);
            if (line.key().endsWith("match")) {
                return new Redirect(status, line.expression(path, false), line.argument(at + 1));
            }
            String rest = path.endsWith("/") ? "(.*)" : "(/.*|)\\z";
            return new Redirect(
                    status,
                    line.expression("(?s)^" + Pattern.quote(path) + rest, false),
                    line.argument(at + 1) + "$1");
        }

        @Nullable Decision apply(Request request, String place) throws RuleException {
            RegexMatch match = pattern.find(request.path());
            if (match == null) {
                return null;
            } else if (status >= 400) {
                return new Decision.Refuse(status, place + ":" + pattern.line().number());
            }
            String location = Template.withGroups(target, match, PathText::encode);
            boolean keepsQuery = !request.query().isEmpty() && !location.contains("?");
            return new Decision.Redirect(
                    status, location + (keepsQuery ? "?" + request.query() : ""));
        }
    }
}
