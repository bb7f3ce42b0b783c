package io.aplomb.cache.service;

import io.aplomb.http.FieldName;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The warnings about heads that exceed the size limit. Thread-safe. */
final class OversizedHeads {
    private static final Logger LOG = LoggerFactory.getLogger(OversizedHeads.class);

    /** Any client can cause a warning, so there is at most one per direction in this time. */
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);

    private static final int MAX_NAME_CHARACTERS = 100;

    /** The time of the last warning, by whether it was about a response. */
    private final Map<Boolean, Long> lastNs = new HashMap<>();

    void report(boolean response, String start, long nowNs) {
        synchronized (lastNs) {
            Long last = lastNs.get(response);
            if (last != null && nowNs - last < INTERVAL_NS) {
                return;
            }
            lastNs.put(response, nowNs);
        }
        LOG.warn(
                "the head of a {} is too large, and its longest line is {}; raise tune.bufsize, or {} with varnishd's command line",
                response ? "response" : "request",
                longestLine(start),
                response ? "http_resp_size" : "http_req_size");
    }

    private static String longestLine(String start) {
        String line =
                start.lines()
                        .takeWhile(each -> !each.isEmpty())
                        .max(Comparator.comparingInt(String::length))
                        .orElse("");
        int colon = line.indexOf(':');
        return colon > 0
                        && colon <= MAX_NAME_CHARACTERS
                        && FieldName.isValid(line.substring(0, colon))
                ? "the field " + line.substring(0, colon)
                : "not a field";
    }
}
