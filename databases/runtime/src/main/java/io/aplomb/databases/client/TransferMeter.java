package io.aplomb.databases.client;

import io.aplomb.base.text.Amounts;
import io.aplomb.host.time.Loop;
import io.aplomb.host.time.SystemClock;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * A count of the bytes that are written, which is reported periodically until it is closed.
 * Thread-safe.
 */
public final class TransferMeter implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private final AtomicLong doneBytes = new AtomicLong();
    private final Loop reports;

    /**
     * Starts the reports.
     *
     * @param totalBytes the expected amount, or 0 if it is unknown
     */
    public TransferMeter(long totalBytes, Consumer<String> report) {
        long startMs = SystemClock.nowMs();
        reports =
                new Loop(
                                "transfer-meter",
                                () ->
                                        report.accept(
                                                Amounts.progress(
                                                        doneBytes.get(),
                                                        totalBytes,
                                                        SystemClock.nowMs() - startMs)),
                                INTERVAL::toMillis)
                        .startingAfter(INTERVAL);
        reports.start();
    }

    /** Returns a stream that counts what it passes on to another. */
    public OutputStream counting(OutputStream target) {
        return new FilterOutputStream(target) {
            @Override
            public void write(int next) throws IOException {
                write(new byte[] {(byte) next}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int from, int length) throws IOException {
                target.write(bytes, from, length);
                doneBytes.addAndGet(length);
            }
        };
    }

    @Override
    public void close() {
        reports.stop();
    }
}
