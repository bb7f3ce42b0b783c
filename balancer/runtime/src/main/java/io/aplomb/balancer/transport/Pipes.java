package io.aplomb.balancer.transport;

import io.aplomb.balancer.model.KernelTuning;
import io.aplomb.linux.SplicePipe;
import io.aplomb.linux.SystemCallException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Limit, size and metrics of the pipes that the process uses for splicing. Thread-safe. */
public final class Pipes {

    private static final Logger LOG = LoggerFactory.getLogger(Pipes.class);

    /** A pipe is held only while a receiver is slow, so a loop seldom needs more than one. */
    private static final int MAX_IDLE_PER_LOOP = 8;

    /** Manual 3.2 "maxpipes". */
    private static final int CONNECTIONS_PER_PIPE = 4;

    private final AtomicInteger open = new AtomicInteger();
    private final LongAdder used = new LongAdder();
    private final LongAdder splicedBytes = new LongAdder();
    private volatile int limit;
    private volatile int sizeBytes;

    /** Sets the limit, and the size of the pipes opened from now on. */
    public void configure(KernelTuning tuning, int maxConn) {
        limit =
                tuning.maxPipes() > 0
                        ? tuning.maxPipes()
                        : Math.ceilDiv(maxConn, CONNECTIONS_PER_PIPE);
        sizeBytes = tuning.pipeBytes();
    }

    public long used() {
        return Math.max(0, used.sum());
    }

    public long idle() {
        return Math.max(0, open.get() - used());
    }

    public long splicedBytes() {
        return splicedBytes.sum();
    }

    private @Nullable SplicePipe open() {
        int max = limit;
        if (open.getAndUpdate(count -> count < max ? count + 1 : count) >= max) {
            return null;
        }
        try {
            SplicePipe pipe = new SplicePipe();
            if (sizeBytes > 0 && !pipe.resize(sizeBytes)) {
                LOG.debug("tune.pipesize {} is more than the system grants", sizeBytes);
            }
            return pipe;
        } catch (SystemCallException noDescriptor) {
            open.decrementAndGet();
            return null;
        }
    }

    private void discard(SplicePipe pipe) {
        open.decrementAndGet();
        try {
            pipe.close();
        } catch (SystemCallException refused) {
            LOG.warn("closing a pipe: {}", refused.getMessage());
        }
    }

    /** Pool of one loop's idle pipes. Confined to that loop. */
    final class Pool {
        private final Deque<SplicePipe> idle = new ArrayDeque<>();

        /** Returns an empty pipe, or null if no more can be opened. */
        @Nullable SplicePipe take() {
            SplicePipe pipe = idle.isEmpty() ? open() : idle.pop();
            if (pipe != null) {
                used.increment();
            }
            return pipe;
        }

        /**
         * Returns a pipe to the pool. One that still holds bytes is closed, because they must never
         * reach another session.
         */
        void release(SplicePipe pipe) {
            used.decrement();
            if (pipe.bufferedBytes() == 0
                    && idle.size() < MAX_IDLE_PER_LOOP
                    && open.get() <= limit) {
                idle.push(pipe);
            } else {
                discard(pipe);
            }
        }

        void count(int bytes) {
            splicedBytes.add(bytes);
        }

        void close() {
            idle.forEach(Pipes.this::discard);
            idle.clear();
        }
    }
}
