package io.aplomb.cluster.watchdog;

import io.aplomb.linux.Descriptors;
import io.aplomb.linux.SystemCallException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Writes the commands in the outbox to one watchdog process. A process that stops acknowledging is considered hung and is killed, so that a new one replaces it. */
final class GuardWriter implements Runnable {

    /** Interval between checks for acknowledgements. */
    private static final long LOOK_MS = 500;

    /** Number of consecutive checks that may find the same batch unacknowledged. Checks are counted instead of measuring time, so that a daemon that was itself suspended does not blame the watchdog. */
    private static final int PATIENCE_LOOKS = 10;

    /** Delay before retrying a write to a full pipe. The watchdog processes a command in less time. */
    private static final long ROOM_MS = 5;

    private final GuardOutbox outbox;
    private final int fd;
    private final Runnable kill;
    private volatile boolean stopped;

    /** Creates a writer. @param fd a non-blocking descriptor @param kill the action that kills a hung watchdog */
    GuardWriter(GuardOutbox outbox, int fd, Runnable kill) {
        this.outbox = outbox;
        this.fd = fd;
        this.kill = kill;
    }

    @Override
    public void run() {
        try {
            outbox.startAnew();
            write(outbox.first());
            Patience patience = new Patience();
            while (!stopped) {
                List<GuardOrder> orders = outbox.take(LOOK_MS);
                write(orders);
                if (outbox.isClosed()) {
                    write(outbox.take(0)); // commands queued in the meantime
                    write(List.of(new GuardOrder.Done()));
                    return;
                }
                patience.look();
            }
        } catch (SystemCallException ended) {
            // The thread that reads the reports detects this too.
            stopped = true;
        } catch (InterruptedException asked) {
            Thread.currentThread().interrupt();
        }
    }

    /** Stops writing, because the process is gone. */
    void stop() {
        stopped = true;
    }

    private void write(List<GuardOrder> orders) throws SystemCallException, InterruptedException {
        StringBuilder text = new StringBuilder();
        orders.forEach(order -> text.append(OrderText.write(order)).append('\n'));
        byte[] octets = text.toString().getBytes(StandardCharsets.US_ASCII);
        Patience patience = new Patience();
        int written = 0;
        while (written < octets.length && !stopped) {
            int count = Descriptors.writeSome(fd, octets, written);
            written += count;
            if (count == 0) {
                Thread.sleep(ROOM_MS);
                patience.look();
            }
        }
    }

    /** Detects a hung watchdog by counting checks that are {@link #LOOK_MS} apart. */
    private final class Patience {
        private long lastNs = System.nanoTime();
        private long mark;
        private int looks;

        void look() {
            long nowNs = System.nanoTime();
            if (nowNs - lastNs < TimeUnit.MILLISECONDS.toNanos(LOOK_MS)) {
                return;
            }
            lastNs = nowNs;
            long unanswered = outbox.unanswered();
            looks = unanswered != 0 && unanswered == mark ? looks + 1 : 0;
            mark = unanswered;
            if (looks >= PATIENCE_LOOKS) {
                kill.run();
            }
        }
    }
}
