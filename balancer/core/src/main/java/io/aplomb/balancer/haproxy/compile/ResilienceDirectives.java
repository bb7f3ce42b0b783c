package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.model.Resilience;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.List;

/**
 * Handlers for {@code option outlier-ejection}, {@code option circuit-breaker} and {@code option
 * retry-budget}.
 */
final class ResilienceDirectives {
    private static final int MAX_COUNT = 1_000_000;

    private ResilienceDirectives() {}

    static void register(Registry<ProxyDraft> registry) {
        registry.onInvertible("option outlier-ejection", ResilienceDirectives::outlierEjection);
        registry.onInvertible(
                "option circuit-breaker",
                (line, proxy) -> proxy.backend.breaker = isOff(line) ? null : breaker(line));
        registry.onInvertible(
                "option retry-budget",
                (line, proxy) -> proxy.backend.budget = isOff(line) ? null : budget(line));
    }

    private static void outlierEjection(Line line, ProxyDraft proxy) throws InvalidLineException {
        boolean off = isOff(line);
        boolean relative = !off && line.takeIf("relative");
        if (relative) {
            line.end();
        }
        proxy.backend.relativeEjection = relative;
        proxy.backend.ejection = off || relative ? null : ejection(line);
    }

    private static boolean isOff(Line line) throws InvalidLineException {
        if (line.isModified()) {
            line.end();
        }
        return line.isModified();
    }

    private static Resilience.Ejection ejection(Line line) throws InvalidLineException {
        Resilience.Ejection defaults = Resilience.Ejection.DEFAULT;
        int errors = defaults.errors();
        long timeMs = defaults.timeMs();
        long maxTimeMs = 0;
        int share = defaults.maxSharePercent();
        while (line.hasNext()) {
            ConfigToken token = line.take("a parameter");
            switch (token.text()) {
                case "errors" -> errors = line.integer("a number of failures", 1, MAX_COUNT);
                case "time" -> timeMs = positiveTimeMs(line);
                case "max-time" -> maxTimeMs = positiveTimeMs(line);
                case "max-share" -> share = percent(line);
                default ->
                        throw line.unknown(
                                token,
                                "parameter",
                                List.of("errors", "time", "max-time", "max-share"));
            }
        }
        if (maxTimeMs == 0) {
            maxTimeMs = Math.max(timeMs, defaults.maxTimeMs());
        } else if (maxTimeMs < timeMs) {
            throw line.error(
                    line.last(),
                    "'max-time' is shorter than 'time' (%d ms)".formatted(timeMs),
                    "lower 'time' or raise 'max-time'");
        }
        return new Resilience.Ejection(errors, timeMs, maxTimeMs, share);
    }

    private static Resilience.Breaker breaker(Line line) throws InvalidLineException {
        Resilience.Breaker defaults = Resilience.Breaker.DEFAULT;
        int failures = defaults.failuresPercent();
        int requests = defaults.minRequests();
        long windowMs = defaults.windowMs();
        long openMs = defaults.openMs();
        int probes = defaults.probes();
        while (line.hasNext()) {
            ConfigToken token = line.take("a parameter");
            switch (token.text()) {
                case "failures" -> failures = percent(line);
                case "min-requests" ->
                        requests = line.integer("a number of requests", 1, MAX_COUNT);
                case "window" -> windowMs = positiveTimeMs(line);
                case "open" -> openMs = positiveTimeMs(line);
                case "probes" -> probes = line.integer("a number of requests", 1, MAX_COUNT);
                default ->
                        throw line.unknown(
                                token,
                                "parameter",
                                List.of("failures", "min-requests", "window", "open", "probes"));
            }
        }
        return new Resilience.Breaker(failures, requests, windowMs, openMs, probes);
    }

    private static Resilience.Budget budget(Line line) throws InvalidLineException {
        Resilience.Budget defaults = Resilience.Budget.DEFAULT;
        int share = defaults.sharePercent();
        int retries = defaults.minRetries();
        long windowMs = defaults.windowMs();
        while (line.hasNext()) {
            ConfigToken token = line.take("a parameter");
            switch (token.text()) {
                case "share" -> share = percent(line);
                case "min-retries" -> retries = line.integer("a number of retries", 0, MAX_COUNT);
                case "window" -> windowMs = positiveTimeMs(line);
                default ->
                        throw line.unknown(
                                token, "parameter", List.of("share", "min-retries", "window"));
            }
        }
        return new Resilience.Budget(share, retries, windowMs);
    }

    /** Parses the next token as a positive time. */
    static long positiveTimeMs(Line line) throws InvalidLineException {
        long timeMs = line.timeMs("a time such as 10s");
        if (timeMs == 0) {
            throw line.error(line.last(), "this time cannot be zero", "write for example 10s");
        }
        return timeMs;
    }

    private static int percent(Line line) throws InvalidLineException {
        ConfigToken token = line.take("a percentage such as 50%");
        if (!token.text().matches("(100|[1-9][0-9]?)%")) {
            throw line.error(
                    token,
                    "'%s' is not a percentage".formatted(token.text()),
                    "expected 1% to 100%");
        }
        return Integer.parseInt(token.text().replace("%", ""));
    }
}
