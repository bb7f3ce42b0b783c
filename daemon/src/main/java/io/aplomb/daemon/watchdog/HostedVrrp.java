package io.aplomb.daemon.watchdog;

import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.api.platform.MachineStatus;
import io.aplomb.cluster.watchdog.HostedService;
import io.aplomb.host.logging.Logging;
import io.aplomb.host.logging.Syslog;
import io.aplomb.vip.cli.EmbeddedVrrp;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The virtual IPs inside the watchdog process. Thread-safe; changes are serialized. */
final class HostedVrrp {
    private final Runnable onFailure;
    private volatile HostedService.State state = HostedService.State.UNUSED;
    private @Nullable Running running;

    private record Running(Path file, EmbeddedVrrp vrrp) {}

    /**
     * @param onFailure runs when the virtual IPs have stopped by themselves
     */
    HostedVrrp(Runnable onFailure) {
        this.onFailure = onFailure;
    }

    /** Returns the state without blocking. */
    HostedService.State state() {
        return state;
    }

    /** Reloads the file if it is the running one, and otherwise starts again with it. */
    synchronized ActionOutcome apply(Path file, Map<String, String> environment) {
        try {
            if (running != null && running.file().equals(file)) {
                return running.vrrp().service().reload();
            }
            state = HostedService.State.RUNNING;
            stopRunning();
            // This process has no standard error, and must also log while the daemon is away.
            Logging.use(
                    Optional.of(new Syslog(Syslog.DEFAULT_SOCKET, Syslog.DAEMON, "aplomb-vrrp")),
                    false,
                    false);
            Running started = new Running(file, EmbeddedVrrp.start(file, environment));
            running = started;
            var _ =
                    started.vrrp()
                            .ended()
                            .thenRunAsync(() -> ended(started), Thread::startVirtualThread);
            return new ActionOutcome(true, "");
        } catch (IOException failed) {
            return new ActionOutcome(false, String.valueOf(failed.getMessage()));
        } finally {
            if (running == null) {
                state = HostedService.State.STOPPED;
            }
        }
    }

    private synchronized void ended(Running which) {
        if (which.equals(running)) {
            running = null;
            state = HostedService.State.STOPPED;
            onFailure.run();
        }
    }

    /** Returns whether this machine is a Master, or has virtual servers without virtual routers. */
    synchronized boolean isServing() throws IOException {
        if (running == null) {
            return false;
        }
        List<MachineStatus.VirtualIpStatus> routers =
                running.vrrp().service().status().virtualIps();
        return routers.isEmpty()
                || routers.stream().anyMatch(each -> each.state().equals("MASTER"));
    }

    synchronized void stop() {
        stopRunning();
        state = HostedService.State.STOPPED;
    }

    private void stopRunning() {
        if (running != null) {
            running.vrrp().stop();
            running = null;
        }
    }
}
