package io.aplomb.platform.rehearsal;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The choice of a rehearsal's pages from the access log. */
public final class FrequentPages {
    private static final int MAX_PAGES = 20;

    /** A successful GET request. With HTTP/2, the log has an absolute URL. */
    private static final Pattern REQUEST =
            Pattern.compile(
                    "([a-z0-9-]+)/\\S+ \\S+ \"GET (?:https?://[^/ ]+)?(/[!-~]*) HTTP/[0-9.]+\" (?:20[0-9]|304) .*");

    /** These would outnumber the pages, and their names often change with each release. */
    private static final Pattern ASSET =
            Pattern.compile(
                    "(?i).*\\.(css|m?js|map|png|jpe?g|gif|svg|webp|avif|ico|woff2?|ttf|otf|eot|mp[34]|webm|pdf|zip)");

    private static final Pattern IDENTIFIER =
            Pattern.compile("(?<=/)([0-9]+|[0-9a-f-]{32,})(?=/|$)");

    private FrequentPages() {}

    /**
     * Returns the targets of an application's most frequent pages, in that order. Requests that
     * differ only in identifiers, or in the values of their query, count as one page, for which the
     * most frequent of them stands.
     *
     * @param lines the lines of the access log, without their times
     */
    public static List<String> of(String application, Collection<String> lines) {
        Map<String, Map<String, Integer>> byPage = new HashMap<>();
        for (String line : lines) {
            Matcher request = REQUEST.matcher(line);
            if (request.matches() && request.group(1).equals(application)) {
                String target = request.group(2);
                String path = target.replaceFirst("\\?.*", "");
                if (isValid(target) && !ASSET.matcher(path).matches()) {
                    String page =
                            IDENTIFIER.matcher(path).replaceAll("0")
                                    + target.substring(path.length()).replaceAll("=[^&]*", "");
                    byPage.computeIfAbsent(page, _ -> new HashMap<>())
                            .merge(target, 1, Integer::sum);
                }
            }
        }
        Map<String, Integer> totals = new HashMap<>();
        for (Map<String, Integer> counts : byPage.values()) {
            totals.put(
                    byFrequency(counts).getFirst(),
                    counts.values().stream().mapToInt(Integer::intValue).sum());
        }
        return byFrequency(totals).stream().limit(MAX_PAGES).toList();
    }

    private static List<String> byFrequency(Map<String, Integer> counts) {
        return counts.entrySet().stream()
                .sorted(
                        Map.Entry.<String, Integer>comparingByValue(Comparator.reverseOrder())
                                .thenComparing(Map.Entry.comparingByKey()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns whether a text is a path, with an optional query, that a URL can have. */
    public static boolean isValid(String target) {
        try {
            return target.startsWith("/") && new URI("http://host" + target).getFragment() == null;
        } catch (URISyntaxException _) {
            return false;
        }
    }
}
