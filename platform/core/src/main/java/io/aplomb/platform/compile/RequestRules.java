package io.aplomb.platform.compile;

import io.aplomb.base.ShellQuoting;
import io.aplomb.base.net.IpNetwork;
import io.aplomb.platform.model.RequestPolicy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The generator of the lines that apply a {@link RequestPolicy} in an application's backends. */
record RequestRules(RequestPolicy policy) {
    /**
     * The types leave out text/event-stream, whose responses would each keep a compressor for
     * hours. Another site that makes a browser send requests with a user's credentials gets nothing
     * compressed, because the sizes would reveal the secrets of a page (the BREACH attack).
     */
    private static final List<String> COMPRESSION =
            List.of(
                    "compression algo gzip",
                    "compression type text/html text/plain text/css text/csv text/xml text/javascript"
                            + " application/javascript application/json application/xml image/svg+xml",
                    "compression minsize-res 1k",
                    "http-request set-header Accept-Encoding identity if { req.hdr(sec-fetch-site) -m str cross-site }"
                            + " { req.hdr(cookie) -m found } || { req.hdr(sec-fetch-site) -m str cross-site } { req.hdr(authorization) -m found }");

    /**
     * The rules that compute the paths which a server can derive from a request: the decoded one,
     * and the same without the parameters that a servlet container removes, and with slashes for
     * backslashes. They refuse the spellings about which servers disagree further. The request
     * itself is not changed.
     */
    private static final List<String> NORMALIZATION =
            List.of(
                    "http-request set-var(txn.path) path,url_dec,regsub(//+,/,g)",
                    "http-request set-var(txn.bare_path) 'var(txn.path),regsub(\";[^/]*\",,g),regsub(\"[/\\\\x5c]+\",/,g)'",
                    "acl ambiguous var(txn.bare_path) -m reg '/[.][.]?(/|$)'",
                    "acl ambiguous path -i -m reg '^/(/|%5c)|%00|\\x5c|/[^/;]*(;|%3b)[^/]*%(2f|5c)'",
                    "http-request deny deny_status 400 if ambiguous || !{ var(txn.bare_path) -m found }");

    /** The patterns that match every path. */
    private static final Set<String> EVERY_PATH = Set.of("*", "/", "/*");

    private static final String SECURITY_POLICY = "Content-Security-Policy";

    /** The fields that would let a browser keep an error page. */
    private static final Pattern LIFETIME = Pattern.compile("(?i)cache-control|expires");

    /**
     * Returns the limits, denials, redirects and headers. They must precede the rules of the cache.
     */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        policy.timeoutS().map("timeout server %ds"::formatted).ifPresent(lines::add);
        policy.maxBodyMib().map("http-request set-max-body %dm"::formatted).ifPresent(lines::add);
        if (!policy.deny().isEmpty()
                || !policy.restrict().isEmpty()
                || !EVERY_PATH.containsAll(policy.headers().keySet())) {
            lines.addAll(NORMALIZATION);
        }
        if (!policy.deny().isEmpty()) {
            policy.deny().forEach(pattern -> lines.addAll(pathAcl("denied", pattern)));
            lines.add("http-request deny if denied");
        }
        int number = 0;
        for (Map.Entry<String, List<IpNetwork>> rule : policy.restrict().entrySet()) {
            number++;
            lines.addAll(pathAcl("restricted-" + number, rule.getKey()));
            for (IpNetwork network : rule.getValue()) {
                lines.add("acl allowed-%d src %s".formatted(number, network));
            }
            lines.add("http-request deny if restricted-%d !allowed-%1$d".formatted(number));
        }
        for (String path : policy.redirectedPaths()) {
            // A location is a log format.
            String target = Objects.requireNonNull(policy.redirects().get(path)).replace("%", "%%");
            lines.add(redirect(path, withQuery(target)) + " { query -m found }");
            lines.add(redirect(path, target));
        }
        lines.addAll(headers());
        return lines;
    }

    /**
     * Returns the rules that exempt paths from the buffering, under a further condition, if any.
     */
    List<String> unbuffered(String condition) {
        return policy.unbuffered().stream()
                .map(pattern ->
                        "http-request set-buffering off if %s{ path -i -m reg %s }"
                                .formatted(
                                        condition.isEmpty() ? "" : condition + " ", regex(pattern)))
                .toList();
    }

    /** The rule of a longer pattern comes later, and therefore replaces the value of a shorter. */
    private List<String> headers() {
        List<String> lines = new ArrayList<>();
        List<String> patterns = new ArrayList<>(policy.headers().keySet());
        patterns.sort(Comparator.comparingInt(String::length));
        for (String pattern : patterns) {
            String acl =
                    EVERY_PATH.contains(pattern)
                            ? ""
                            : "headers-" + (patterns.indexOf(pattern) + 1);
            if (!acl.isEmpty()) {
                lines.addAll(pathAcl(acl, pattern));
            }
            Objects.requireNonNull(policy.headers().get(pattern))
                    .forEach((name, value) -> lines.add(header(name, value, acl)));
        }
        if (policy.headers().values().stream()
                .flatMap(fields -> fields.keySet().stream())
                .anyMatch(SECURITY_POLICY::equalsIgnoreCase)) {
            keepSandbox(lines);
        }
        return lines;
    }

    /**
     * An application confines uploaded pages with a policy that has {@code sandbox}. A browser
     * enforces all policies of a response, so the application's are then added again.
     */
    private static void keepSandbox(List<String> lines) {
        lines.addFirst(
                "http-after-response set-var(txn.sandbox) res.fhdr_list(%1$s) if { res.fhdr(%1$s) -i -m reg '(^|[;,]) *sandbox( |[;,]|$)' }"
                        .formatted(SECURITY_POLICY));
        lines.add(
                "http-after-response add-header %s %%[var(txn.sandbox)] if { var(txn.sandbox) -m found }"
                        .formatted(SECURITY_POLICY));
    }

    /** Quotes work in haproxy.cfg as in a shell. The value is a log format. */
    private static String header(String name, String value, String acl) {
        String condition =
                (acl + (LIFETIME.matcher(name).matches() ? " { status lt 400 }" : "")).strip();
        String action =
                value.isEmpty()
                        ? "del-header " + name
                        : "set-header %s %s"
                                .formatted(name, ShellQuoting.quoted(value.replace("%", "%%")));
        return "http-after-response " + action + (condition.isEmpty() ? "" : " if " + condition);
    }

    List<String> compression() {
        return policy.compress() ? COMPRESSION : List.of();
    }

    /** The request's query follows that of the target, and precedes its fragment. */
    private static String withQuery(String target) {
        String base = target.replaceFirst("#.*", "");
        return base
                + (base.contains("?") ? "&" : "?")
                + "%[query]"
                + target.substring(base.length());
    }

    private static String redirect(String path, String location) {
        return "http-request redirect location %s code 301 if { path %s }"
                .formatted(ShellQuoting.quoted(location), path);
    }

    private static List<String> pathAcl(String name, String pattern) {
        return Stream.of("path", "bare_path")
                .map(variable ->
                        "acl %s var(txn.%s) -i -m reg %s".formatted(name, variable, regex(pattern)))
                .toList();
    }

    /**
     * A pattern has at most one {@code *}, so the time of a match is linear in the path's length.
     */
    private static String regex(String pattern) {
        return "'" + RequestPolicy.regex(pattern) + "'";
    }
}
