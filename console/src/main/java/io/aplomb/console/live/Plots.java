package io.aplomb.console.live;

import java.util.List;

/**
 * Time series on a shared time axis.
 *
 * @param atMs the time of each point, in epoch milliseconds
 */
@SuppressWarnings(
        // Only serialized to JSON; boxed values would take ten times the memory.
        "ArrayRecordComponent")
public record Plots(long[] atMs, List<Line> series) {

    /**
     * The series of a frontend or backend, with one value per point; unknown values are serialized
     * as null.
     *
     * @param proxy the configuration files of its process
     * @param kind {@code frontend} or {@code backend}
     * @param sessions open sessions
     * @param requestRate requests per second, or connections per second in TCP mode
     * @param errorRate failed connections, failed responses and 5xx responses per second
     */
    @SuppressWarnings("ArrayRecordComponent") // As above.
    public record Line(
            String machine,
            String proxy,
            String name,
            String kind,
            float[] sessions,
            float[] requestRate,
            float[] errorRate,
            float[] bytesOutRate) {}
}
