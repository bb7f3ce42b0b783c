package io.aplomb.balancer.observability.events;

import io.aplomb.api.event.EventKind;
import io.aplomb.api.event.EventSink;
import io.aplomb.api.event.Figure;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.state.Counters;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;

/** Emits timeline events for requests that failed or were saved by a retry. It polls the existing counters once a second, so requests incur no extra cost. Not thread-safe. <p>The first error is reported immediately. Continuing errors are reported with exponential backoff, so that a backend which always has some errors does not flood the machine's history. */
public final class RequestNews {

    private static final long FIRST_PAUSE_MS = 1_000;
    private static final long LONGEST_PAUSE_MS = 600_000;

    /** After this long without errors, the backoff is reset. */
    private static final long PEACE_MS = 30_000;

    private final EventSink sink;
    private final Map<String, Trouble> backends = new HashMap<>();

    public RequestNews(EventSink sink) {
        this.sink = sink;
    }

    /** Reporting state of one backend. */
    private static final class Trouble {
        private Map<Figure, Long> seen;
        private final Map<Figure, Long> untold = new EnumMap<>(Figure.class);
        private long pauseMs = FIRST_PAUSE_MS;
        private long nextMs = Long.MIN_VALUE;
        private long lastMs = Long.MIN_VALUE;

        Trouble(Map<Figure, Long> seen) {
            this.seen = seen;
        }
    }

    /** Polls the counters of the backends. @param nowMs the current monotonic time */
    public void look(Collection<BackendRuntime> all, long nowMs) {
        for (BackendRuntime backend : all) {
            look(backend.name(), read(backend), nowMs);
        }
    }

    private static Map<Figure, Long> read(BackendRuntime backend) {
        Counters counters = backend.counters();
        Map<Figure, Long> figures = new EnumMap<>(Figure.class);
        figures.put(Figure.REQUESTS, counters.total(Counter.SESSIONS));
        figures.put(
                Figure.FAILED,
                counters.total(Counter.CONNECT_ERRORS)
                        + counters.total(Counter.RESPONSE_ERRORS)
                        + counters.total(Counter.SERVER_ABORTS));
        figures.put(Figure.HELD, backend.granted());
        figures.put(Figure.RETRIED, counters.total(Counter.RETRIES));
        figures.put(Figure.REDISPATCHED, counters.total(Counter.REDISPATCHES));
        return figures;
    }

    void look(String backend, Map<Figure, Long> now, long nowMs) {
        Trouble trouble = backends.computeIfAbsent(backend, _ -> new Trouble(now));
        Map<Figure, Long> before = trouble.seen;
        trouble.seen = now;
        if (grew(Figure.FAILED, before, now)
                || grew(Figure.RETRIED, before, now)
                || grew(Figure.REDISPATCHED, before, now)) {
            if (trouble.lastMs < nowMs - PEACE_MS) {
                trouble.pauseMs = FIRST_PAUSE_MS;
                trouble.nextMs = nowMs;
            }
            trouble.lastMs = nowMs;
            now.forEach(
                    (figure, count) ->
                            trouble.untold.merge(
                                    figure, count - before.getOrDefault(figure, 0L), Long::sum));
        }
        if (!trouble.untold.isEmpty() && nowMs >= trouble.nextMs) {
            tell(backend, trouble, nowMs);
        }
    }

    private static boolean grew(Figure figure, Map<Figure, Long> before, Map<Figure, Long> now) {
        return now.getOrDefault(figure, 0L) > before.getOrDefault(figure, 0L);
    }

    private void tell(String backend, Trouble trouble, long nowMs) {
        boolean lost = trouble.untold.getOrDefault(Figure.FAILED, 0L) > 0;
        trouble.untold.values().removeIf(count -> count <= 0);
        sink.tell(
                lost ? EventKind.REQUESTS_LOST : EventKind.REQUESTS_SAVED,
                backend,
                "",
                trouble.untold);
        trouble.untold.clear();
        trouble.nextMs = nowMs + trouble.pauseMs;
        trouble.pauseMs = Math.min(2 * trouble.pauseMs, LONGEST_PAUSE_MS);
    }
}
