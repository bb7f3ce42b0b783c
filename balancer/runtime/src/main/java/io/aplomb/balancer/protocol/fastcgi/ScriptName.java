package io.aplomb.balancer.protocol.fastcgi;

import io.aplomb.balancer.expr.value.CompiledRegex;
import io.aplomb.balancer.expr.value.RegexMatch;
import io.aplomb.balancer.expr.value.Regexes;
import io.aplomb.balancer.model.FastCgiApp;
import org.jspecify.annotations.Nullable;

/**
 * Script name and extra path of a request (RFC 3875 sections 4.1.5 and 4.1.13, manual 10.2).
 *
 * @param pathInfo the path after the script name, or empty
 */
record ScriptName(String script, String pathInfo) {

    private static final int ESCAPE_LENGTH = 3;

    /**
     * Splits a path that has no query.
     *
     * @return null if the path is empty, has an invalid escape or a ".." segment, or contains a
     *     character that would truncate it
     */
    static @Nullable ScriptName of(FastCgiApp app, String path) {
        String decoded = path.isEmpty() ? null : decode(path);
        CompiledRegex pattern = app.pathInfo();
        if (decoded == null
                || decoded.indexOf('\0') >= 0
                || (pattern != null && decoded.indexOf('\n') >= 0)) {
            return null;
        }
        String script = decoded;
        String rest = "";
        RegexMatch found = pattern == null ? null : Regexes.search(pattern, decoded);
        if (found != null && !found.group(1).isEmpty()) {
            script = found.group(1);
            rest = found.group(2);
        }
        // The application appends both to its document root.
        if (hasParentSegment(script) || hasParentSegment(rest)) {
            return null;
        }
        boolean indexed = app.index() != null && script.endsWith("/");
        return new ScriptName(indexed ? script + app.index() : script, rest);
    }

    private static boolean hasParentSegment(String path) {
        return ("/" + path + "/").contains("/../");
    }

    /** Percent-decodes a path (RFC 3986 section 2.1). Returns null for an invalid escape. */
    private static @Nullable String decode(String path) {
        if (path.indexOf('%') < 0) {
            return path;
        }
        StringBuilder out = new StringBuilder(path.length());
        int at = 0;
        while (at < path.length()) {
            char c = path.charAt(at);
            if (c != '%') {
                out.append(c);
                at++;
                continue;
            }
            if (at + ESCAPE_LENGTH > path.length()) {
                return null;
            }
            int high = Character.digit(path.charAt(at + 1), 16);
            int low = Character.digit(path.charAt(at + 2), 16);
            if (high < 0 || low < 0) {
                return null;
            }
            out.append((char) (high << 4 | low));
            at += ESCAPE_LENGTH;
        }
        return out.toString();
    }
}
