package io.aplomb.balancer.routing.rules;

import io.aplomb.balancer.model.HttpAction.Redirect;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import io.aplomb.http.ListValue;
import org.jspecify.annotations.Nullable;

/** Computation of the Location of a {@code redirect} (manual 4.2 "redirect"). */
final class Redirects {

    private Redirects() {}

    /** Returns the Location, or null if it is empty and the rule has {@code ignore-empty}. */
    static @Nullable String location(Redirect redirect, Stream stream) {
        FormatRenderer renderer = new FormatRenderer(stream);
        String target = renderer.render(redirect.target());
        if (target.isEmpty()
                && redirect.ignoreEmpty()
                && redirect.kind() == Redirect.Kind.LOCATION) {
            return null;
        }
        return switch (redirect.kind()) {
            case LOCATION -> target;
            case PREFIX -> (target.equals("/") ? "" : target) + path(redirect, stream);
            case SCHEME -> target + "://" + host(stream) + path(redirect, stream);
        };
    }

    private static String host(Stream stream) {
        HttpHead request = stream.requestHead();
        return request == null
                ? ""
                : ListValue.elements(request.firstValue(FieldName.HOST)).getFirst().strip();
    }

    private static String path(Redirect redirect, Stream stream) {
        HttpHead request = stream.requestHead();
        if (request == null) {
            return "/";
        }
        String path = redirect.dropQuery() ? request.path() : request.pathAndQuery();
        if (path.isEmpty()) {
            path = "/";
        }
        return redirect.appendSlash() && !path.endsWith("/") ? path + "/" : path;
    }
}
