package io.aplomb.platform.compile;

import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The maintenance pages of the applications. Each is a rule at the top of its application's backend
 * in haproxy.cfg, and has no other state. It therefore precedes the cache, outlasts the daemon, and
 * reaches a balancer that was away. Immutable.
 *
 * @param rules the lines of haproxy.cfg, by application
 */
public record MaintenancePages(Map<String, String> rules) {
    /** The size of a page. With its header, it must fit into a buffer of the balancer. */
    public static final int MAX_PAGE_BYTES = 12 << 10;

    private static final int RETRY_AFTER_S = 120;
    private static final String COMMENT = " # aplomb app maintenance ";
    private static final Pattern RULE =
            Pattern.compile("(?m)^    http-request return .*" + COMMENT + "([a-z0-9-]+)\n");

    /** Copies the map. */
    public MaintenancePages {
        rules = Map.copyOf(rules);
    }

    /** Returns the pages that any of some configurations has. */
    public static MaintenancePages in(Collection<String> texts) {
        Map<String, String> rules = new TreeMap<>();
        texts.stream()
                .sorted()
                .flatMap(text -> RULE.matcher(text).results())
                .forEach(found -> rules.put(found.group(1), found.group()));
        return new MaintenancePages(rules);
    }

    /** Returns whether a configuration has the backend that an application's page needs. */
    public static boolean fits(String text, String application) {
        return backend(application).matcher(text).find();
    }

    /** Returns the applications that have a page. */
    public Set<String> applications() {
        return rules.keySet();
    }

    /** Returns a copy in which an application has a page of HTML in UTF-8. */
    public MaintenancePages with(String application, byte[] page) {
        Map<String, String> all = new TreeMap<>(rules);
        all.put(
                application,
                ("    http-request return status 503 hdr Retry-After %d hdr Cache-Control no-store"
                                + " content-type \"text/html; charset=utf-8\" string \"%s\"%s%s\n")
                        .formatted(RETRY_AFTER_S, escaped(page), COMMENT, application));
        return new MaintenancePages(all);
    }

    /** Returns a copy in which an application has no page. */
    public MaintenancePages without(String application) {
        Map<String, String> all = new TreeMap<>(rules);
        all.remove(application);
        return new MaintenancePages(all);
    }

    /** Returns a configuration that has these pages, as far as they fit, and no others. */
    public String appliedTo(String text) {
        String result = RULE.matcher(text).replaceAll("");
        for (Map.Entry<String, String> each : rules.entrySet()) {
            result =
                    backend(each.getKey())
                            .matcher(result)
                            .replaceFirst("$0" + Matcher.quoteReplacement(each.getValue()));
        }
        return result;
    }

    private static Pattern backend(String application) {
        return Pattern.compile(
                "(?m)^[ \t]*(backend|listen)[ \t]+%s([ \t].*)?\r?\n"
                        .formatted(Pattern.quote(application)));
    }

    private static String escaped(byte[] page) {
        StringBuilder text = new StringBuilder();
        for (byte each : page) {
            boolean plain = each >= ' ' && each <= '~' && "\"\\$#".indexOf(each) < 0;
            text.append(plain ? Character.toString(each) : "\\x%02x".formatted(each));
        }
        return text.toString();
    }
}
