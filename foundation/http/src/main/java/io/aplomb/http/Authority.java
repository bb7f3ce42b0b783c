package io.aplomb.http;

import java.util.Locale;

/**
 * Operations that keep the authority of a request target consistent with the Host field (RFC 9112
 * section 3.2.2).
 */
public final class Authority {
    private Authority() {}

    /** Returns the scheme of an absolute-form target, or an empty string for any other form. */
    public static String scheme(HttpHead head) {
        int length = head.start.authorityOffset - head.start.targetOffset - "://".length();
        return head.start.authorityLength > 0 && length > 0
                ? head.target().substring(0, length)
                : "";
    }

    /**
     * Copies an edited Host field into the target's authority, if the target has one.
     *
     * @return false if the target cannot be updated
     */
    public static boolean syncWithHost(HttpHead head) {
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

    /** Removes a port that is empty or the scheme's default (RFC 3986 section 6.2.3). */
    public static void normalize(HttpHead head) {
        if (head.start.authorityLength == 0) {
            return;
        }
        String authority = head.authority();
        int colon = authority.lastIndexOf(':');
        // With an empty authority, some servers would read the first path segment as the host.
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
        // The target of CONNECT requires the port, but its HTTP/1.1 Host field does not.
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
        // Any of these characters would change the path after rules have been evaluated on it.
        return authority.chars().noneMatch(c -> c == '/' || c == '?' || c == '#')
                && head.setTarget(
                        target.substring(0, from)
                                + authority
                                + target.substring(from + head.start.authorityLength));
    }
}
