package io.aplomb.vip.node;

import io.aplomb.linux.ProcessDescriptor;
import io.aplomb.linux.ProcessTable;
import io.aplomb.linux.SystemCallException;
import io.aplomb.linux.netlink.ProcessEvent;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Process source that scans /proc periodically, for containers and network namespaces in which the
 * kernel sends no process events. The exit of a followed process is still detected immediately
 * through a pidfd, and a new process within {@link #INTERVAL_NS}.
 *
 * <p>Reading every process on every scan would cost several percent of a CPU on a busy machine. A
 * new process may still call exec, so it is reported as changed on every scan, and an older one
 * only occasionally.
 */
final class ScanningProcessSource implements ProcessSource {

    private static final Logger LOG = LoggerFactory.getLogger(ScanningProcessSource.class);

    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /**
     * Number of scans for which a process counts as new. A process that calls exec usually does so
     * early.
     */
    private static final int YOUNG_SCANS = 20;

    /** Number of scans between checks of an older process, which amounts to 5 s. */
    private static final int OLD_SCANS = 50;

    private final Map<Integer, Integer> scansSeen = new HashMap<>();
    private final Map<Integer, ProcessDescriptor> descriptors = new LinkedHashMap<>();
    private Set<Integer> followed = Set.of();
    private long nextScanNs = System.nanoTime();
    private boolean pidfdUnavailable;

    @Override
    public List<Integer> descriptors() {
        return descriptors.values().stream().map(ProcessDescriptor::fd).toList();
    }

    @Override
    public long timeoutNs() {
        return Math.max(0, nextScanNs - System.nanoTime());
    }

    @Override
    public List<ProcessEvent> take() throws IOException {
        List<ProcessEvent> events = new ArrayList<>();
        for (int pid : followed) {
            if (ProcessTable.find(pid).isEmpty()) {
                events.add(new ProcessEvent.Exited(pid));
            }
        }
        if (System.nanoTime() - nextScanNs >= 0) {
            nextScanNs = System.nanoTime() + INTERVAL_NS;
            scan(events);
        }
        return events;
    }

    private void scan(List<ProcessEvent> events) throws IOException {
        Set<Integer> pids = new HashSet<>(ProcessTable.pids());
        scansSeen.keySet().retainAll(pids);
        for (int pid : pids) {
            int scans = scansSeen.merge(pid, 1, Integer::sum);
            if (scans <= YOUNG_SCANS || (scans + pid) % OLD_SCANS == 0) {
                events.add(new ProcessEvent.Changed(pid));
            }
        }
    }

    @Override
    public void follow(Set<Integer> pids) {
        followed = Set.copyOf(pids);
        for (ProcessDescriptor each : List.copyOf(descriptors.values())) {
            if (!pids.contains(each.pid())) {
                descriptors.remove(each.pid());
                each.close();
            }
        }
        for (int pid : pids) {
            if (!descriptors.containsKey(pid) && !pidfdUnavailable) {
                open(pid);
            }
        }
    }

    private void open(int pid) {
        try {
            descriptors.put(pid, ProcessDescriptor.open(pid));
        } catch (SystemCallException e) {
            if (e.errno() != SystemCallException.ESRCH) {
                pidfdUnavailable = true;
                LOG.warn(
                        "the end of a process is noticed up to {} ms late: {}",
                        TimeUnit.NANOSECONDS.toMillis(INTERVAL_NS),
                        e.getMessage());
            }
        }
    }

    @Override
    public String description() {
        return "scanned every %d ms".formatted(TimeUnit.NANOSECONDS.toMillis(INTERVAL_NS));
    }

    @Override
    public void close() {
        descriptors.values().forEach(ProcessDescriptor::close);
    }
}
