package io.aplomb.platform.model;

import io.aplomb.base.net.IpNetwork;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The rules for the requests of one application. A pattern is a path in which one {@code *} can
 * stand for any characters. Immutable.
 *
 * @param timeoutS the time for which an instance may send nothing; empty for the default
 * @param deny the patterns of the paths that no client gets
 * @param restrict the only networks whose clients get some paths, by pattern
 * @param redirects the targets, by host name or by path
 * @param unbuffered the patterns of the paths whose bodies the entry passes on as they arrive
 * @param headers the fields of responses, by pattern and name; an empty value removes a field
 * @param compress whether the balancers compress text
 * @param htaccess whether the web servers obey the access rules of {@code .htaccess} files
 * @param staticMaxAgeS the time for which a browser may keep a static file
 */
public record RequestPolicy(
        Optional<Integer> timeoutS,
        Optional<Integer> maxBodyMib,
        List<String> deny,
        Map<String, List<IpNetwork>> restrict,
        Map<String, String> redirects,
        List<String> unbuffered,
        Map<String, Map<String, String>> headers,
        boolean compress,
        boolean htaccess,
        Optional<Integer> staticMaxAgeS) {
    /** The room that a field needs in a balancer's buffer besides its name and value. */
    private static final int FIELD_BYTES = 8;

    /** Copies the collections, and sorts the maps. */
    public RequestPolicy {
        deny = List.copyOf(deny);
        restrict = Collections.unmodifiableMap(new TreeMap<>(restrict));
        redirects = Collections.unmodifiableMap(new TreeMap<>(redirects));
        unbuffered = List.copyOf(unbuffered);
        headers = Collections.unmodifiableMap(new TreeMap<>(headers));
    }

    /** Returns the regular expression for a pattern, which also matches the paths below it. */
    public static String regex(String pattern) {
        return "(?s)^%s(/|$)"
                .formatted(pattern.replaceFirst("/$", "").replace(".", "[.]").replace("*", ".*"));
    }

    /** Returns whether {@link #deny} covers a directory. */
    public boolean denies(String directory) {
        return deny.stream()
                .map(pattern -> Pattern.compile(regex(pattern), Pattern.CASE_INSENSITIVE))
                .anyMatch(pattern -> pattern.matcher(directory + "/").find());
    }

    /** Returns the most bytes that {@link #headers} can add to a response. */
    public int headerBytes() {
        return headers.values().stream()
                .flatMap(fields -> fields.entrySet().stream())
                .mapToInt(
                        field -> field.getKey().length() + field.getValue().length() + FIELD_BYTES)
                .sum();
    }

    /** Returns the host names that are redirected. */
    public List<String> redirectedHosts() {
        return redirects.keySet().stream().filter(source -> !source.startsWith("/")).toList();
    }

    /** Returns the paths that are redirected. */
    public List<String> redirectedPaths() {
        return redirects.keySet().stream().filter(source -> source.startsWith("/")).toList();
    }
}
