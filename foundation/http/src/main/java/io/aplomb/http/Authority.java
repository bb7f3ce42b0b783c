package io.aplomb.http;

import java.util.Locale;

/** Keeps the authority of a request's target and its Host field alike: RFC 9112 section 3.2.2. */
public final class Authority {
    private Authority() {}

    /** The scheme of an absolute-form target, else empty. */
    public static String scheme(HttpHead head) {
        int length = head.start.authorityOffset - head.start.targetOffset - "://".length();
        return head.start.authorityLength > 0 && length > 0
                ? head.target().substring(0, length)
                : "";
    }

    /** After an edit of Host: a target that names a host names that one. False if it cannot. */
    public static boolean followHost(HttpHead head) {
        if (head.start.authorityLength == 0) {
            return true;
        }
        String host = "";
        for (int at = head.hostIndex(); at >= 0; at = head.indexOf(FieldName.HOST, at + 1)) {
            host = head.value(at);
        }
        String authority = head.authority();
        return host.isEmpty()
                || replace(head, authority.substring(0, authority.lastIndexOf('@') + 1) + host);
    }

    /** Drops a port that is empty or the scheme's own: RFC 3986 section 6.2.3. */
    public static void normalize(HttpHead head) {
        if (head.start.authorityLength == 0) {
            return;
        }
        String authority = head.authority();
        int colon = authority.lastIndexOf(':');
        // Without a host, some servers would take the first segment of a path for one.
        if (colon < 0 || (colon == 0 && head.start.pathAndQueryLength() > 0)) {
            return;
        }
        String scheme = scheme(head).toLowerCase(Locale.ROOT);
        boolean implied =
                switch (authority.substring(colon + 1)) {
                    case "" -> !scheme.isEmpty();
                    case "80" -> scheme.isEmpty() || scheme.equals("http");
                    case "443" -> scheme.isEmpty() || scheme.equals("https");
                    default -> false;
                };
        // CONNECT needs its port; its Host field in HTTP/1.1 does not.
        boolean done =
                implied
                        && (scheme.isEmpty()
                                ? head.majorVersion() == 1
                                : replace(head, authority.substring(0, colon)));
        int host = head.hostIndex();
        if (done && host >= 0 && (!scheme.isEmpty() || head.value(host).equals(authority))) {
            head.setValueAt(
                    host, authority.substring(authority.lastIndexOf('@', colon) + 1, colon));
        }
    }

    private static boolean replace(HttpHead head, String authority) {
        String target = head.target();
        int from = head.start.authorityOffset - head.start.targetOffset;
        // Any of these would move the path that rules have judged.
        return authority.chars().noneMatch(c -> c == '/' || c == '?' || c == '#')
                && head.setTarget(
                        target.substring(0, from)
                                + authority
                                + target.substring(from + head.start.authorityLength));
    }
}
