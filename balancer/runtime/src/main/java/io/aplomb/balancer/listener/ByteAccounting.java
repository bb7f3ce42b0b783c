package io.aplomb.balancer.listener;

import io.aplomb.balancer.expr.facts.TableDataType;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.routing.stream.StreamMetrics;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.state.Counters;
import io.aplomb.balancer.state.ServerRuntime;

/**
 * Accounting of a stream's bytes on its frontend, backend and server, incrementally for long
 * streams. Confined to one event loop.
 */
public final class ByteAccounting {

    private long countedIn;
    private long countedOut;

    /** Updates the counters during a transfer, if {@code option contstats} is set. */
    public void progress(Stream stream) {
        if (stream.frontendConfig().http().continuousStats()) {
            update(stream);
        }
    }

    /** Adds the bytes since the last update. Counters never decrease. */
    private void update(Stream stream) {
        StreamMetrics metrics = stream.metrics();
        long in = metrics.bytesFromClient() - countedIn;
        long out = Math.max(0, metrics.bytesToClient() - countedOut);
        countedIn += in;
        countedOut += out;
        stream.tables().count(TableDataType.BYTES_IN_CNT, in);
        stream.tables().count(TableDataType.BYTES_OUT_CNT, out);
        int row = stream.environment().loop();
        stream.acceptingListener().count(row, Counter.BYTES_IN, in);
        stream.acceptingListener().count(row, Counter.BYTES_OUT, out);
        BackendRuntime backend = stream.backend();
        ServerRuntime server = stream.serverRuntime();
        if (backend != null) {
            add(backend.counters(), row, in, out);
        }
        if (server != null) {
            add(server.counters(), row, in, out);
        }
    }

    /** Adds the remaining bytes and the timings of an ended stream, and resets for the next one. */
    public void close(Stream stream) {
        update(stream);
        stream.recordTimes();
        countedIn = 0;
        countedOut = 0;
    }

    /**
     * Counts an ended request and its status. Status 0 marks a request rejected with a reset and is
     * not counted.
     */
    public void countResponse(Stream stream) {
        int status = stream.metrics().status();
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
