package io.aplomb.cluster.agent;

import io.aplomb.base.net.IpAddress;
import io.aplomb.linux.FrameSocket;
import io.aplomb.linux.SystemCallException;
import io.aplomb.linux.netlink.Link;
import java.io.Closeable;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends gratuitous ARP or unsolicited neighbour advertisements after an address has moved. The
 * first announcement is sent immediately. A background thread repeats it, because frames can be
 * lost.
 *
 * <p>Thread-safe.
 */
final class GratuitousArpSender implements Closeable {

    private static final Logger LOG = LoggerFactory.getLogger(GratuitousArpSender.class);

    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().name("agent-neighbours").daemon().factory());
    private final Map<IpAddress, Future<?>> repeated = new ConcurrentHashMap<>();
    private @Nullable FrameSocket socket;

    /**
     * Announces an address on an interface and schedules the repetitions.
     *
     * @param count the total number of announcements
     */
    void announce(IpAddress address, Link link, int count, long intervalMs)
            throws SystemCallException {
        cancelAnnouncements(address);
        if (link.mac().isEmpty() || count <= 0) {
            return; // the link type has no neighbours, or announcements are disabled
        }
        send(address, link);
        if (count > 1) {
            int[] remaining = {count - 1};
            repeated.put(
                    address,
                    thread.scheduleAtFixedRate(
                            () -> repeat(address, link, remaining),
                            intervalMs,
                            intervalMs,
                            TimeUnit.MILLISECONDS));
        }
    }

    /**
     * Like {@link #announce}, for an address that has not moved. It leaves pending repetitions
     * alone, and only logs a failure.
     */
    void refresh(IpAddress address, Link link, int count, long intervalMs) {
        try {
            if (!repeated.containsKey(address)) {
                announce(address, link, count, intervalMs);
            }
        } catch (SystemCallException refused) {
            warn(address, link, refused);
        }
    }

    private void repeat(IpAddress address, Link link, int[] remaining) {
        try {
            send(address, link);
        } catch (SystemCallException refused) {
            warn(address, link, refused);
        }
        if (--remaining[0] <= 0) {
            cancelAnnouncements(address);
        }
    }

    private static void warn(IpAddress address, Link link, SystemCallException refused) {
        LOG.warn("cannot announce {} on {}: {}", address, link.name(), refused.getMessage());
    }

    /**
     * Sends one announcement. The socket is kept open, because closing it blocks in the kernel for
     * milliseconds.
     */
    private synchronized void send(IpAddress address, Link link) throws SystemCallException {
        FrameSocket open = socket;
        if (open == null) {
            open = FrameSocket.open();
            socket = open;
        }
        open.announce(link.index(), address, link.macBytes(), false);
    }

    /** Cancels the pending announcements of an address. */
    void cancelAnnouncements(IpAddress address) {
        Future<?> former = repeated.remove(address);
        if (former != null) {
            former.cancel(false);
        }
    }

    @Override
    public synchronized void close() {
        thread.shutdownNow();
        if (socket != null) {
            socket.close();
            socket = null;
        }
    }
}
