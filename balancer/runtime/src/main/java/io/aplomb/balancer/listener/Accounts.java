package io.aplomb.balancer.listener;

import io.aplomb.balancer.expr.facts.TableDataType;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.routing.stream.StreamFigures;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.state.Counters;
import io.aplomb.balancer.state.ServerRuntime;

/** Books the bytes of a stream on its frontend, backend and server, in steps for long ones. */
public final class Accounts {

    private long bookedIn;
    private long bookedOut;

    /** Bytes have passed: with {@code option contstats} they show before the stream ends. */
    public void progress(Stream stream) {
        if (stream.frontendConfig().http().continuousStats()) {
            book(stream);
        }
    }

    /** Books what came since the last time; counters never go back. */
    private void book(Stream stream) {
        StreamFigures figures = stream.figures();
        long in = figures.bytesFromClient() - bookedIn;
        long out = Math.max(0, figures.bytesToClient() - bookedOut);
        bookedIn += in;
        bookedOut += out;
        stream.tables().count(TableDataType.BYTES_IN_CNT, in);
        stream.tables().count(TableDataType.BYTES_OUT_CNT, out);
        int row = stream.world().loop();
        stream.entrance().count(row, Counter.BYTES_IN, in);
        stream.entrance().count(row, Counter.BYTES_OUT, out);
        BackendRuntime backend = stream.backend();
        ServerRuntime server = stream.serverRuntime();
        if (backend != null) {
            add(backend.counters(), row, in, out);
        }
        if (server != null) {
            add(server.counters(), row, in, out);
        }
    }

    /** The stream has ended: books the rest, and how long it took; the next stream begins. */
    public void close(Stream stream) {
        book(stream);
        stream.recordTimes();
        bookedIn = 0;
        bookedOut = 0;
    }

    /**
     * A request has ended, with whatever status or with none; 0 is that of one refused by a reset.
     */
    public void countAnswer(Stream stream) {
        int status = stream.figures().status();
        if (status != 0) {
            stream.count(Counter.ofStatus(status));
        }
        stream.countBackend(Counter.REQUESTS);
    }

    private static void add(Counters counters, int row, long in, long out) {
        counters.add(row, Counter.BYTES_IN, in);
        counters.add(row, Counter.BYTES_OUT, out);
    }
}
