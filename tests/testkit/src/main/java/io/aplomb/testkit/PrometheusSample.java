package io.aplomb.testkit;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Parsed sample of the Prometheus text format. Equality ignores the order of the labels and the
 * notation of the value, as a Prometheus server does.
 *
 * @param labels the values by name, with their escape sequences
 */
public record PrometheusSample(String name, Map<String, String> labels, double value) {

    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"((?:[^\"\\\\]|\\\\.)*)\"");

    /** Returns the samples of a page, which may be preceded by an HTTP head. */
    public static List<PrometheusSample> parsePage(String page) {
        int headEnd = page.indexOf("\r\n\r\n");
        return page.substring(Math.max(0, headEnd))
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(PrometheusSample::sample)
                .toList();
    }

    /** Parses one line, such as <code>up{job="a"} 1</code>. */
    public static PrometheusSample sample(String line) {
        return new PrometheusSample(
                line.split("[{ ]", 2)[0],
                LABEL.matcher(line)
                        .results()
                        .collect(
                                Collectors.toMap(label -> label.group(1), label -> label.group(2))),
                Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)));
    }
}
