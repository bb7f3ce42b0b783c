package io.aplomb.balancer.service.cli;

import io.aplomb.balancer.admin.MasterControl;
import io.aplomb.balancer.service.cli.ProxyProgram.Notice;
import io.aplomb.balancer.service.cli.ProxyProgram.Running;
import io.aplomb.host.process.SystemdNotifier;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serializes the reloads of a running proxy and reports each to the terminal, the log, systemd and
 * the master socket. Thread-safe.
 */
final class ReloadCoordinator implements MasterControl {
    private static final Logger LOG = LoggerFactory.getLogger("aplomb.proxy");
    private static final long NS_PER_S = 1_000_000_000;

    private final Running running;
    private final ProxyTerminal terminal;
    private final Optional<SystemdNotifier> systemd;
    private final long startedNs = System.nanoTime();
    private volatile long lastAppliedNs = startedNs;
    private final AtomicInteger attempted = new AtomicInteger();
    private final AtomicInteger refused = new AtomicInteger();
    private volatile Outcome last;

    /**
     * @param systemd present if the proxy was started with {@code -Ws}
     * @param start the notices from startup
     */
    ReloadCoordinator(
            Running running,
            ProxyTerminal terminal,
            Optional<SystemdNotifier> systemd,
            List<Notice> start) {
        this.running = running;
        this.terminal = terminal;
        this.systemd = systemd;
        this.last = new Outcome(true, Notice.lines(start));
    }

    /** Notifies systemd that the proxy is serving. */
    void ready() {
        systemd.ifPresent(notifier -> notifier.ready("Ready."));
    }

    /** Notifies systemd that a hard or soft stop has started. */
    void stopping() {
        systemd.ifPresent(notifier -> notifier.stopping("Stopping."));
    }

    @Override
    public synchronized Outcome reload() {
        systemd.ifPresent(notifier -> notifier.reloading("Reloading Configuration."));
        ProxyProgram.Reload reload = running.reload();
        terminal.notices(reload.notices());
        count(reload.applied());
        last = new Outcome(reload.applied(), Notice.lines(reload.notices()));
        ready();
        return last;
    }

    private void count(boolean wasApplied) {
        attempted.incrementAndGet();
        if (wasApplied) {
            refused.set(0);
            lastAppliedNs = System.nanoTime();
            LOG.info("configuration reloaded");
        } else {
            refused.incrementAndGet();
            LOG.error("new configuration refused, the running one stays");
        }
    }

    @Override
    public Status status() {
        long now = System.nanoTime();
        return new Status(
                attempted.get(),
                refused.get(),
                (now - startedNs) / NS_PER_S,
                (now - lastAppliedNs) / NS_PER_S);
    }

    @Override
    public Outcome last() {
        return last;
    }

    @Override
    public List<Child> programs() {
        return running.programs();
    }
}
