package io.aplomb.platform.history;

import io.aplomb.platform.node.LogLine;
import io.aplomb.platform.node.Logs;
import io.aplomb.platform.usage.LoggedRequest;
import io.aplomb.platform.usage.Mark;
import io.aplomb.platform.usage.Usage;
import io.aplomb.platform.usage.UsageCodec;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Consumer;

/** The record of the present minute. Thread-safe. */
final class Recorder implements Logs.Listener {
    /** The records of a day wait for a full disk. */
    private static final int MAX_UNWRITTEN = 1_440;

    private final HistoryFiles files;
    private final Deque<Usage> unwritten = new ConcurrentLinkedDeque<>();
    private final Deque<Usage> recent = new ArrayDeque<>();
    private final Object writing = new Object();
    private volatile String machine = "";
    private Usage current;
    private boolean missed;

    Recorder(HistoryFiles files, long nowMs) {
        this.files = files;
        this.current = begin(nowMs);
    }

    /** Begins the first record that is written. */
    synchronized void begin(String self, long nowMs) {
        machine = self;
        current = begin(nowMs);
    }

    private Usage begin(long nowMs) {
        return new Usage(machine, nowMs / Usage.MINUTE_MS * Usage.MINUTE_MS);
    }

    synchronized void record(Consumer<Usage> change) {
        change.accept(current);
    }

    /** The requests that were served while no daemon ran do not belong to this minute. */
    @Override
    public synchronized void request(LogLine line) {
        if (line.timeUs() / 1_000 >= current.startMs() - Usage.MINUTE_MS) {
            LoggedRequest.parse(line.text()).ifPresent(current::add);
        }
    }

    @Override
    public synchronized void missedRequests() {
        if (!missed) {
            current.add(new Mark(current.startMs(), Mark.Kind.REQUESTS_MISSED, machine, ""));
        }
        missed = true;
    }

    synchronized boolean hasEnded(long nowMs) {
        return begin(nowMs).startMs() != current.startMs();
    }

    /** Returns the stored form of the records of one of the last two minutes. */
    synchronized byte[] recent(long startMs) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        recent.stream()
                .filter(it -> it.startMs() == startMs)
                .forEach(it -> bytes.writeBytes(UsageCodec.encode(it)));
        return bytes.toByteArray();
    }

    /** Writes the record, and begins the next. Several records of one minute add up. */
    void flush(long nowMs) throws IOException {
        synchronized (this) {
            unwritten.add(current);
            recent.add(current);
            current = begin(nowMs);
            recent.removeIf(it -> Math.abs(current.startMs() - it.startMs()) > 2 * Usage.MINUTE_MS);
            missed = false;
        }
        synchronized (writing) {
            if (unwritten.size() > MAX_UNWRITTEN) {
                unwritten.remove();
            }
            while (!unwritten.isEmpty()) {
                files.add(machine, unwritten.element());
                unwritten.remove();
            }
        }
    }
}
