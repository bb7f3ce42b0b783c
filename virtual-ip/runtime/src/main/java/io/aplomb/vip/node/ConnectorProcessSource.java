package io.aplomb.vip.node;

import io.aplomb.linux.SystemCallException;
import io.aplomb.linux.netlink.ProcessEvent;
import io.aplomb.linux.netlink.ProcessEvents;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Process source that receives events from the kernel's process connector. */
final class ConnectorProcessSource implements ProcessSource {

    /** Polling is unnecessary, because the kernel also reports when events were lost. */
    private static final long TIMEOUT_NS = TimeUnit.HOURS.toNanos(1);

    private final ProcessEvents events;

    private ConnectorProcessSource(ProcessEvents events) {
        this.events = events;
    }

    static ConnectorProcessSource open() throws SystemCallException {
        return new ConnectorProcessSource(ProcessEvents.open());
    }

    @Override
    public List<Integer> descriptors() {
        return List.of(events.fd());
    }

    @Override
    public long timeoutNs() {
        return TIMEOUT_NS;
    }

    @Override
    public List<ProcessEvent> take() throws SystemCallException {
        return events.take();
    }

    @Override
    public void follow(Set<Integer> pids) {
        // The kernel reports the exit of every process.
    }

    @Override
    public String description() {
        return "reported by the kernel (process connector)";
    }

    @Override
    public void close() {
        events.close();
    }
}
