package io.aplomb.balancer.observability.trace;

import io.aplomb.balancer.observability.trace.TraceSource.Event;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.routing.stream.Termination.Cause;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;

/** The traces of all sources, which survive reloads. Thread-safe. */
public final class Traces {
    private final List<Trace> all;

    /** The only field that a request reads while tracing is off. */
    private volatile boolean anyOn;

    /**
     * Creates the traces.
     *
     * @param sinks receives a sink name and a line; must not block
     */
    public Traces(BiConsumer<String, String> sinks) {
        all =
                Arrays.stream(TraceSource.values())
                        .map(source -> new Trace(source, sinks, this::stateChanged))
                        .toList();
    }

    public List<Trace> all() {
        return all;
    }

    public Trace of(TraceSource source) {
        return all.get(source.ordinal());
    }

    /**
     * Reports that a server's response has started or, for TCP, that it is connected. Called on the
     * stream's loop.
     */
    public void established(Stream stream) {
        if (anyOn) {
            report(Event.PROGRESS, stream);
        }
    }

    /** Reports the end of a stream. Called on the stream's loop. */
    public void ended(Stream stream) {
        if (anyOn) {
            Cause cause = stream.termination().cause();
            report(cause == Cause.NORMAL || cause == Cause.LOCAL ? Event.END : Event.ERROR, stream);
        }
    }

    private void report(Event event, Stream stream) {
        TracedStream subject = new TracedStream(stream);
        for (TraceSource source : subject.sources()) {
            of(source)
                    .report(
                            event,
                            event == Event.ERROR ? Trace.Level.ERROR : Trace.Level.USER,
                            subject);
        }
    }

    private synchronized void stateChanged() {
        anyOn = all.stream().anyMatch(Trace::isOn);
    }
}
