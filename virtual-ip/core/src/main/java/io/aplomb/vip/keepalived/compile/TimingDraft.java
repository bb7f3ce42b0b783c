package io.aplomb.vip.keepalived.compile;

import io.aplomb.base.config.InvalidLineException;
import io.aplomb.vip.model.Checker;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Parsed check timing of a virtual server, real server or check, each of which inherits from its
 * parent. Fields are null if not set.
 */
final class TimingDraft {

    private static final double MAX_SECONDS = 86_400;
    private static final int MAX_RETRIES = 1_000_000;
    private static final long DEFAULT_DELAY_NS = 60 * Line.SECOND_NS;
    private static final long DEFAULT_CONNECT_TIMEOUT_NS = 5 * Line.SECOND_NS;

    private @Nullable Long delayNs;
    private @Nullable Long connectTimeoutNs;
    private @Nullable Integer retries;
    private @Nullable Long retryDelayNs;
    private @Nullable Long warmupNs;
    private @Nullable Boolean alpha;
    private @Nullable Boolean logAllFailures;

    /** Defaults for a check type. A null retry delay means the check interval. */
    record Defaults(int retries, @Nullable Long retryDelayNs) {
        static final Defaults TCP = new Defaults(1, Line.SECOND_NS);
        static final Defaults HTTP = new Defaults(1, 3 * Line.SECOND_NS);
        static final Defaults DNS = new Defaults(3, null);
        static final Defaults MISC = new Defaults(0, Line.SECOND_NS);
    }

    static <D> void register(Registry<D> registry, Function<D, TimingDraft> of, boolean connects) {
        registry.on(
                "delay_loop",
                (line, draft) ->
                        of.apply(draft).delayNs = line.seconds("seconds", 0.001, MAX_SECONDS));
        registry.on(
                "delay_before_retry",
                (line, draft) ->
                        of.apply(draft).retryDelayNs = line.seconds("seconds", 0.001, MAX_SECONDS));
        registry.on(
                "warmup",
                (line, draft) -> of.apply(draft).warmupNs = line.seconds("s", 0, MAX_SECONDS));
        registry.on("retry", (line, draft) -> of.apply(draft).retries = retries(line));
        registry.on("alpha", (line, draft) -> of.apply(draft).alpha = line.booleanValue());
        if (connects) {
            registry.on(
                    "connect_timeout",
                    (line, draft) ->
                            of.apply(draft).connectTimeoutNs =
                                    line.seconds("seconds", 0.001, MAX_SECONDS));
        }
    }

    /** Registers the legacy name of {@code retry}. */
    static <D> void registerOldName(Registry<D> registry, Function<D, TimingDraft> of) {
        registry.on("nb_get_retry", (line, draft) -> of.apply(draft).retries = retries(line));
    }

    static <D> void registerLogging(Registry<D> registry, Function<D, TimingDraft> of) {
        registry.on(
                "log_all_failures",
                (line, draft) -> of.apply(draft).logAllFailures = line.booleanValue());
    }

    private static int retries(Line line) throws InvalidLineException {
        return (int) line.integer("a number of tries", 0, MAX_RETRIES);
    }

    /** Returns these settings with unset values inherited from the parent. */
    TimingDraft inheritFrom(TimingDraft parent) {
        TimingDraft merged = new TimingDraft();
        merged.delayNs = or(delayNs, parent.delayNs);
        merged.connectTimeoutNs = or(connectTimeoutNs, parent.connectTimeoutNs);
        merged.retries = or(retries, parent.retries);
        merged.retryDelayNs = or(retryDelayNs, parent.retryDelayNs);
        merged.warmupNs = or(warmupNs, parent.warmupNs);
        merged.alpha = or(alpha, parent.alpha);
        merged.logAllFailures = or(logAllFailures, parent.logAllFailures);
        return merged;
    }

    boolean isAlpha() {
        return Boolean.TRUE.equals(alpha);
    }

    long connectTimeoutNs() {
        return connectTimeoutNs == null ? DEFAULT_CONNECT_TIMEOUT_NS : connectTimeoutNs;
    }

    Checker.Timing build(Defaults defaults, boolean logAllByDefault) {
        long delay = delayNs == null ? DEFAULT_DELAY_NS : delayNs;
        long retryDelay = defaults.retryDelayNs() == null ? delay : defaults.retryDelayNs();
        return new Checker.Timing(
                delay,
                retries == null ? defaults.retries() : retries,
                retryDelayNs == null ? retryDelay : retryDelayNs,
                warmupNs == null ? delay : warmupNs,
                isAlpha(),
                logAllFailures == null ? logAllByDefault : logAllFailures);
    }

    private static <T> @Nullable T or(@Nullable T own, @Nullable T parent) {
        return own == null ? parent : own;
    }
}
