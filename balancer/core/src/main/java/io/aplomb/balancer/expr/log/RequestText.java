package io.aplomb.balancer.expr.log;

import io.aplomb.balancer.expr.SampleContext;
import org.jspecify.annotations.Nullable;

/** Parts of the captured request line. All are null if there is no valid line. */
record RequestText(@Nullable String method, @Nullable String uri, @Nullable String version) {

    static RequestText of(SampleContext context) {
        String line = context.captures().requestLine();
        String[] parts = line == null ? new String[0] : line.split(" ", 3);
        if (parts.length < 2) {
            return new RequestText(null, null, null);
        }
        return new RequestText(parts[0], parts[1], parts.length > 2 ? parts[2] : "HTTP/0.9");
    }

    @Nullable String uriWithoutQuery() {
        int mark = uri == null ? -1 : uri.indexOf('?');
        return uri == null || mark < 0 ? uri : uri.substring(0, mark);
    }

    /** Returns the URI without scheme, host and query. */
    @Nullable String path() {
        String whole = uriWithoutQuery();
        int scheme = whole == null ? -1 : whole.indexOf("://");
        if (whole == null || whole.startsWith("/")) {
            return whole;
        }
        int slash = scheme < 0 ? -1 : whole.indexOf('/', scheme + 3);
        return slash < 0 ? "" : whole.substring(slash);
    }

    /** Returns the query including its question mark, or an empty string if there is none. */
    @Nullable String query() {
        int mark = uri == null ? -1 : uri.indexOf('?');
        if (uri == null) {
            return null;
        }
        return mark < 0 ? "" : uri.substring(mark);
    }
}
