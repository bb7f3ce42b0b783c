package io.aplomb.platform.compile;

import io.aplomb.base.net.IpNetwork;
import io.aplomb.platform.model.RequestPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The generator of the lines that apply a {@link RequestPolicy} in an application's backends. */
record RequestRules(RequestPolicy policy) {
    /**
     * The types leave out text/event-stream, whose responses would each keep a compressor for
     * hours.
     */
    private static final List<String> COMPRESSION =
            List.of(
                    "compression algo gzip",
                    "compression type text/html text/plain text/css text/csv text/xml text/javascript"
                            + " application/javascript application/json application/xml image/svg+xml",
                    "compression minsize-res 1k");

    /**
     * The rules that compute the paths which a server can derive from a request: the decoded one,
     * and the same without the parameters that a servlet container removes. They refuse the
     * spellings about which servers disagree further. The request itself is not changed.
     */
    private static final List<String> NORMALIZATION =
            List.of(
                    "http-request set-var(txn.path) path,url_dec,regsub(//+,/,g)",
                    "http-request set-var(txn.bare_path) 'var(txn.path),regsub(\";[^/]*\",,g),regsub(//+,/,g)'",
                    "acl ambiguous var(txn.bare_path) -m reg '/[.][.]?(/|$)'",
                    "acl ambiguous path -i -m reg '^//|%00|%5c|\\x5c|/[^/;]*;[^/]*%2f'",
                    "http-request deny deny_status 400 if ambiguous || !{ var(txn.bare_path) -m found }");

    /** Returns the limits, denials and redirects. They must precede the rules of the cache. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        policy.timeoutS().map("timeout server %ds"::formatted).ifPresent(lines::add);
        policy.maxBodyMib().map("http-request set-max-body %dm"::formatted).ifPresent(lines::add);
        if (!policy.deny().isEmpty() || !policy.restrict().isEmpty()) {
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
            String target = Objects.requireNonNull(policy.redirects().get(path));
            String withQuery = target + (target.contains("?") ? "&" : "?") + "%[query]";
            lines.add(redirect(path, withQuery) + " { query -m found }");
            lines.add(redirect(path, target));
        }
        return lines;
    }

    List<String> compression() {
        return policy.compress() ? COMPRESSION : List.of();
    }

    private static String redirect(String path, String location) {
        return "http-request redirect location %s code 301 if { path %s }"
                .formatted(location, path);
    }

    /**
     * A pattern has at most one {@code *}, so the time of a match is linear in the path's length.
     */
    private static List<String> pathAcl(String name, String pattern) {
        String regex = pattern.replaceFirst("/$", "").replace(".", "[.]").replace("*", ".*");
        return Stream.of("path", "bare_path")
                .map(
                        variable ->
                                "acl %s var(txn.%s) -i -m reg '(?s)^%s(/|$)'"
                                        .formatted(name, variable, regex))
                .toList();
    }
}
