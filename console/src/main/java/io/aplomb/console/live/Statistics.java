package io.aplomb.console.live;

import io.aplomb.api.platform.MachinePart;
import io.aplomb.api.platform.Picture;
import io.aplomb.api.platform.ProxyPart;
import io.aplomb.api.platform.ProxyPart.BackendPart;
import io.aplomb.api.platform.ProxyPart.FrontendPart;
import io.aplomb.api.platform.ProxyPart.Traffic;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** One hour of frontend and backend history for plots, with a point every five seconds. Rates are computed from the counter difference between two points, so no peak is missed. Thread-safe. */
public final class Statistics {

    /** The interval between points. */
    static final long STEP_MS = 5_000;

    /** One hour. */
    static final int POINTS = 720;

    /** Limits memory to 12 MB. Further frontends and backends have no plots. */
    static final int MAX_SERIES = 1_000;

    /** Tolerance for samples that arrive slightly early. */
    private static final long EARLY_MS = 500;

    private static final double MS_PER_S = 1_000;

    private final Map<Key, Series> series = new LinkedHashMap<>();
    private final long[] atMs = new long[POINTS];
    private long count;

    private record Key(String machine, String proxy, String kind, String name) {}

    /** Ring buffers for one frontend or backend; unknown values are NaN. */
    private static final class Series {
        private final float[] sessions = unknown();
        private final float[] requestRate = unknown();
        private final float[] errorRate = unknown();
        private final float[] bytesOutRate = unknown();
        private Traffic last;
        private long lastPoint;

        Series(Traffic first) {
            this.last = first;
        }

        private static float[] unknown() {
            float[] points = new float[POINTS];
            Arrays.fill(points, Float.NaN);
            return points;
        }

        void clear(int place) {
            sessions[place] = Float.NaN;
            requestRate[place] = Float.NaN;
            errorRate[place] = Float.NaN;
            bytesOutRate[place] = Float.NaN;
        }

        void note(int place, Traffic now, double seconds, boolean http) {
            sessions[place] = now.sessions();
            // A decreasing counter means a new process; rates resume with the next point.
            if (seconds > 0 && now.bytesOut() >= last.bytesOut()) {
                requestRate[place] =
                        http ? rate(last.requests(), now.requests(), seconds) : now.sessionRate();
                errorRate[place] = rate(failures(last), failures(now), seconds);
                bytesOutRate[place] = rate(last.bytesOut(), now.bytesOut(), seconds);
            }
            last = now;
        }

        private static long failures(Traffic traffic) {
            return traffic.errors() + traffic.serverErrors();
        }

        private static float rate(long before, long now, double seconds) {
            return (float) (Math.max(0, now - before) / seconds);
        }
    }

    /** Adds a point from the next snapshot, unless it is too early for one. */
    public synchronized void note(Picture picture) {
        long lastMs = count == 0 ? 0 : atMs[place(count - 1)];
        if (count > 0 && picture.atMs() < lastMs) {
            // The clock was set back; restart the time axis.
            series.clear();
            count = 0;
        } else if (count > 0 && picture.atMs() < lastMs + STEP_MS - EARLY_MS) {
            return;
        }
        int place = place(count);
        atMs[place] = picture.atMs();
        series.values().forEach(one -> one.clear(place));
        for (MachinePart machine : picture.machines()) {
            if (!machine.reachable()) {
                continue; // Its values are stale.
            }
            for (ProxyPart proxy : machine.proxies()) {
                note(machine.name(), proxy);
            }
        }
        series.values().removeIf(one -> count - one.lastPoint >= POINTS);
        count++;
    }

    private void note(String machine, ProxyPart proxy) {
        String configuration = String.join(" ", proxy.configuration());
        for (FrontendPart part : proxy.frontends()) {
            Key key = new Key(machine, configuration, "frontend", part.name());
            note(key, part.traffic(), part.mode().equals("http"));
        }
        for (BackendPart part : proxy.backends()) {
            Key key = new Key(machine, configuration, "backend", part.name());
            note(key, part.traffic(), part.mode().equals("http"));
        }
    }

    private void note(Key key, Traffic traffic, boolean http) {
        Series one = series.get(key);
        if (one == null) {
            if (series.size() >= MAX_SERIES) {
                return;
            }
            one = new Series(traffic);
            one.lastPoint = count;
            series.put(key, one);
        }
        int place = place(count);
        boolean again = one.lastPoint < count;
        double seconds = again ? (atMs[place] - atMs[place(one.lastPoint)]) / MS_PER_S : 0;
        one.note(place, traffic, seconds, http);
        one.lastPoint = count;
    }

    private static int place(long point) {
        return (int) (point % POINTS);
    }

    /** Returns the points of the given number of seconds up to the newest, oldest first. */
    public synchronized Plots plots(int seconds) {
        long first = Math.max(0, count - POINTS);
        long newestMs = count == 0 ? 0 : atMs[place(count - 1)];
        while (first < count && atMs[place(first)] < newestMs - seconds * 1_000L) {
            first++;
        }
        int[] places = new int[(int) (count - first)];
        long[] times = new long[places.length];
        for (int i = 0; i < places.length; i++) {
            places[i] = place(first + i);
            times[i] = atMs[places[i]];
        }
        List<Plots.Line> lines = new ArrayList<>(series.size());
        series.forEach(
                (key, one) ->
                        lines.add(
                                new Plots.Line(
                                        key.machine(),
                                        key.proxy(),
                                        key.name(),
                                        key.kind(),
                                        picked(one.sessions, places),
                                        picked(one.requestRate, places),
                                        picked(one.errorRate, places),
                                        picked(one.bytesOutRate, places))));
        return new Plots(times, lines);
    }

    private static float[] picked(float[] points, int[] places) {
        float[] picked = new float[places.length];
        for (int i = 0; i < places.length; i++) {
            picked[i] = points[places[i]];
        }
        return picked;
    }
}
