package io.aplomb.balancer.routing.rules;

import io.aplomb.balancer.expr.value.RegexMatch;
import io.aplomb.balancer.expr.value.Regexes;
import io.aplomb.balancer.expr.value.Replacement;
import io.aplomb.balancer.model.HttpAction;
import io.aplomb.balancer.model.HttpAction.TargetPart;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;

/**
 * Actions that edit the request target (manual 4.2 "http-request set-path", replace-path and
 * related actions).
 */
final class TargetEdits {

    private TargetEdits() {}

    static boolean replace(
            HttpHead head, HttpAction.ReplaceTarget action, FormatRenderer renderer) {
        String current =
                switch (action.part()) {
                    case PATH -> head.path();
                    case PATH_AND_QUERY -> head.pathAndQuery();
                    case QUERY -> head.query();
                    case URI -> head.target();
                };
        RegexMatch matcher = Regexes.search(action.pattern(), current);
        boolean pathless = action.part() != TargetPart.URI && head.path().isEmpty();
        if (pathless || matcher == null) {
            return true;
        }
        String replacement = renderer.render(action.replacement());
        return set(
                head, action.part(), Replacement.expand(matcher, replacement), renderer.stream());
    }

    static boolean set(HttpHead head, TargetPart part, String value, Stream stream) {
        if (part == TargetPart.URI) {
            stream.ruleState().uriSet();
        }
        return set(head, part, value);
    }

    static boolean set(HttpHead head, TargetPart part, String value) {
        if (part != TargetPart.URI && head.target().equals("*")) {
            // The target "*" cannot have a query.
            return part == TargetPart.QUERY || head.setTarget(value);
        }
        return switch (part) {
            case PATH ->
                    value.indexOf('?') < 0
                            ? head.setPath(value)
                            : head.setPathAndQuery(
                                    value + (head.hasQuery() ? "?" + head.query() : ""));
            case PATH_AND_QUERY -> head.setPathAndQuery(value);
            case QUERY -> head.setQuery(value);
            case URI -> setUri(head, value);
        };
    }

    /** Sets the URI and updates Host to match its authority (RFC 9112 section 3.2.2). */
    private static boolean setUri(HttpHead head, String uri) {
        if (!head.setTarget(uri)) {
            return false;
        }
        String authority = head.authority();
        int host = head.indexOf(FieldName.HOST);
        return authority.isEmpty()
                || host < 0
                || head.setValueAt(host, authority.substring(authority.lastIndexOf('@') + 1));
    }
}
