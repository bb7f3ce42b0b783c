package io.aplomb.cache.service;

import io.aplomb.http.Authority;
import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import io.aplomb.http.ListValue;
import java.util.List;

/**
 * The cache keys of a {@code cache} section. A key is the URL, with the scheme of the client's
 * connection. Anything else that lets a server build a different URL follows on further lines.
 */
final class SectionKeys {
    /** Fields by which proxies tell a server the URL, and which any client can send. */
    private static final List<FieldName> FORWARDED =
            java.util.stream.Stream.of(
                            "X-Forwarded-Host",
                            "X-Forwarded-Proto",
                            "X-Forwarded-Scheme",
                            "X-Forwarded-Port",
                            "X-Forwarded-Prefix",
                            "X-Original-URL",
                            "X-Rewrite-URL")
                    .map(FieldName::of)
                    .toList();

    private SectionKeys() {}

    /**
     * Returns the key of a request.
     *
     * @param target the path and query to use
     */
    static String of(HttpHead request, String target, boolean tls) {
        String host = request.firstValue(FieldName.HOST);
        String key = (tls ? "https://" : "http://") + host + target;
        // Rules use Host, and servers use the authority of the target.
        String scheme = Authority.scheme(request);
        boolean plain =
                scheme.isEmpty()
                        || (request.authority().equals(host)
                                && (scheme.equals("https") || (!tls && scheme.equals("http"))));
        if (!plain
                || host.indexOf('/') >= 0
                || !target.startsWith("/")
                || request.count(FieldName.HOST) > 1) {
            key +=
                    "\n"
                            + scheme
                            + " "
                            + request.authority()
                            + " "
                            + ListValue.of(request, FieldName.HOST);
        }
        for (FieldName name : FORWARDED) {
            if (request.contains(name)) {
                key += "\n" + name + ": " + ListValue.of(request, name);
            }
        }
        return key;
    }
}
