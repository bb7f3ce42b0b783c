package io.aplomb.platform.node;

import io.aplomb.platform.release.Delta;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A machine's side of an {@link Upload}. It unpacks the archive as it arrives, and reports its
 * progress meanwhile.
 *
 * @param interval the time between two reports
 */
record Reception(Releases releases, Duration interval) {
    /** The time for which the sender waits for a report. */
    static final Duration SILENCE_LIMIT = Duration.ofMinutes(1);

    /** The reports end after this time without progress. Links and the final flush make none. */
    private static final Duration STALL_LIMIT = Duration.ofMinutes(10);

    Reception(Releases releases) {
        this(releases, Duration.ofMillis(Delta.REPORT_INTERVAL_MS));
    }

    void serve(ReleaseTransfer.Offer offer, InputStream in, OutputStream out) throws IOException {
        AtomicLong doneBytes = new AtomicLong();
        FutureTask<Receipt> work = new FutureTask<>(() -> store(offer, counting(in, doneBytes)));
        Thread thread = Thread.ofVirtual().name("unpack-release").start(work);
        try {
            await(work, doneBytes, out).write(out);
            // A connection that is closed with unread bytes is reset, which can lose the receipt.
            in.transferTo(OutputStream.nullOutputStream());
        } catch (ExecutionException defect) {
            throw new IllegalStateException(defect.getCause());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            thread.interrupt();
        }
    }

    private Receipt store(ReleaseTransfer.Offer offer, InputStream in) throws InterruptedException {
        try {
            return new Receipt(releases.store(offer, in), "");
        } catch (IOException failed) {
            return Receipt.of(failed);
        }
    }

    private Receipt await(Future<Receipt> work, AtomicLong doneBytes, OutputStream out)
            throws IOException, InterruptedException, ExecutionException {
        long reported = 0;
        for (Duration stalled = Duration.ZERO; stalled.compareTo(STALL_LIMIT) < 0; ) {
            try {
                return work.get(interval.toNanos(), TimeUnit.NANOSECONDS);
            } catch (TimeoutException _) {
                stalled = doneBytes.get() == reported ? stalled.plus(interval) : Duration.ZERO;
                reported = doneBytes.get();
                Receipt.writeProgress(out, reported);
            }
        }
        Receipt.of(new IOException("the machine makes no progress with the copy; check its disk"))
                .write(out);
        throw new IOException("the copy of a release makes no progress");
    }

    private static InputStream counting(InputStream source, AtomicLong count) {
        return new FilterInputStream(source) {
            @Override
            public int read(byte[] bytes, int from, int length) throws IOException {
                int read = in.read(bytes, from, length);
                count.addAndGet(Math.max(0, read));
                return read;
            }
        };
    }
}
