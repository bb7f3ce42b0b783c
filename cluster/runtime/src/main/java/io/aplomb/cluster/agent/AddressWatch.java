package io.aplomb.cluster.agent;

import io.aplomb.base.net.IpAddress;
import io.aplomb.linux.Poller;
import io.aplomb.linux.SystemCallException;
import io.aplomb.linux.netlink.NetworkEvent;
import io.aplomb.linux.netlink.NetworkEvents;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A thread that passes on the kernel's notices of removed addresses. Thread-safe. */
final class AddressWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AddressWatch.class);

    /** Only a safety net for {@link Poller#wake}. */
    private static final long POLL_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(1);

    private final Consumer<Predicate<IpAddress>> onRemoval;

    /** Null unless the thread runs. Guarded by this object. */
    private @Nullable Poller poller;

    private volatile boolean closed;

    /**
     * Creates a watch that has no thread yet.
     *
     * @param onRemoval receives a test for the addresses that may have been removed
     */
    AddressWatch(Consumer<Predicate<IpAddress>> onRemoval) {
        this.onRemoval = onRemoval;
    }

    /** Begins to watch the network namespace of the calling thread, unless it already does. */
    synchronized void start() {
        if (poller != null || closed) {
            return;
        }
        try {
            NetworkEvents events = NetworkEvents.open(AddressAgent.PROTOCOL);
            try {
                Poller opened = Poller.open();
                poller = opened;
                Thread.ofPlatform()
                        .name("agent-addresses")
                        .daemon()
                        .start(() -> run(events, opened));
            } catch (SystemCallException refused) {
                events.close();
                throw refused;
            }
        } catch (SystemCallException refused) {
            warn(refused);
        }
    }

    private void run(NetworkEvents events, Poller opened) {
        try (events) {
            while (!closed) {
                opened.await(List.of(events.fd()), POLL_TIMEOUT_NS);
                for (NetworkEvent event : events.take()) {
                    if (event instanceof NetworkEvent.AddressGone(var gone)) {
                        onRemoval.accept(gone.address().ip()::equals);
                    } else if (event instanceof NetworkEvent.Lost) {
                        onRemoval.accept(_ -> true);
                    }
                }
            }
        } catch (SystemCallException failed) {
            warn(failed);
        } finally {
            synchronized (this) {
                opened.close();
                poller = null;
            }
        }
    }

    private static void warn(SystemCallException failed) {
        LOG.warn("only the next monitor will notice a removed address: {}", failed.getMessage());
    }

    @Override
    public synchronized void close() {
        closed = true;
        try {
            if (poller != null) {
                poller.wake();
            }
        } catch (SystemCallException failed) {
            LOG.debug("the address watch ends at its next timeout: {}", failed.getMessage());
        }
    }
}
