package io.aplomb.balancer.service;

import io.aplomb.api.event.EventKind;
import io.aplomb.balancer.engine.ProxyServer;
import io.aplomb.balancer.engine.ServerOptions;
import io.aplomb.balancer.engine.ServerStartException;
import io.aplomb.balancer.model.NginxLog;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.model.ProxyConfig;
import io.aplomb.balancer.service.cli.ProxyProgram.Notice;
import io.aplomb.balancer.service.cli.ProxyProgram.Reload;
import io.aplomb.balancer.service.cli.ProxyProgram.Setup;
import io.aplomb.balancer.service.cli.ProxyProgram.Severity;
import io.aplomb.balancer.service.cli.ProxyProgram.StartException;
import io.aplomb.balancer.service.cli.ProxyRun;
import io.aplomb.balancer.tls.StartupFiles;
import io.aplomb.balancer.transport.InheritedSockets;
import io.aplomb.balancer.transport.Transport;
import io.aplomb.base.Check;
import io.aplomb.host.events.EventJournal;
import io.aplomb.host.process.Privileges;
import io.aplomb.host.time.SystemClock;
import io.aplomb.linux.ProcessFlags;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The proxy that runs in this process, with its configuration files. Thread-safe. */
final class ProxyInstance implements ManagedProxy.ConfigSet {
    private static final Logger LOG = LoggerFactory.getLogger(ProxyInstance.class);
    private static final int AUTOMATIC_LOOPS = 0;

    /** The subject of timeline events. */
    private static final String NAME = "aplomb proxy";

    private final DataPlane.Kind kind;
    private final ProxyServer server;
    private final EventJournal events;
    private volatile Setup setup;
    private volatile List<String> files;

    /**
     * Starts serving a valid configuration.
     *
     * @param events the journal, which this object closes
     */
    ProxyInstance(
            Setup setup,
            Configuration loaded,
            String version,
            EventJournal events,
            ProxyServer.Startup startup)
            throws StartException {
        this.setup = setup;
        this.kind = loaded.kind();
        this.files = loaded.files();
        this.events = events;
        try {
            server =
                    ProxyServer.start(
                            Check.present(loaded.config(), "a valid configuration"),
                            new ServerOptions(AUTOMATIC_LOOPS, Transport.best(), version, events),
                            SystemClock.INSTANCE,
                            startup);
        } catch (ServerStartException e) {
            events.close();
            throw new StartException(Configuration.located(e.position(), e), e);
        }
        server.startupLogs(Notice.lines(loaded.notices()));
        events.emit(EventKind.PROCESS_STARTED, NAME, "");
    }

    /**
     * Checks privileges and sets limits early, so that a failure occurs before an old process is
     * asked to stop.
     */
    static void prepareProcess(ProxyConfig config, boolean dropsRoot) throws StartException {
        Optional<String> unsupported = UsesrcCheck.refusal(config, dropsRoot);
        if (unsupported.isPresent()) {
            throw new StartException(unsupported.get());
        }
        for (Notice notice : KernelLimits.apply(config.global())) {
            if (notice.severity() == Severity.ALERT) {
                throw new StartException(notice.text());
            }
            LOG.warn("{}", notice.text());
        }
    }

    /** Switches to the user, keeps access to the files read so far, and returns any warning. */
    static Optional<String> dropPrivileges(Privileges.Identity identity, boolean dumpable)
            throws IOException {
        StartupFiles.holdOpen();
        Optional<String> warning = Privileges.drop(identity);
        StartupFiles.seal();
        if (dumpable) {
            ProcessFlags.allowCoreDumps();
        }
        return warning;
    }

    ProxyServer server() {
        return server;
    }

    ProxyConfig config() {
        return server.engine().proxies().config();
    }

    @Override
    public List<String> names() {
        return files;
    }

    @Override
    public Reload reload() {
        return reload(setup, InheritedSockets.none());
    }

    /** Reloads, taking the sockets of new bind lines from {@code bound} where it has them. */
    synchronized Reload reload(Setup nextSetup, InheritedSockets bound) {
        Reload result = apply(nextSetup, bound);
        result.notices().stream()
                .filter(notice -> !result.applied() && notice.severity() == Severity.ALERT)
                .forEach(notice -> server.logError(NginxLog.EMERGENCY, notice.text()));
        return result;
    }

    void reopenLogs() {
        try {
            server.reopenLogs();
        } catch (ServerStartException failure) {
            server.logError(NginxLog.EMERGENCY, String.valueOf(failure.getMessage()));
        }
    }

    private Reload apply(Setup nextSetup, InheritedSockets bound) {
        Configuration next = Configuration.load(nextSetup, kind, Map.of());
        ProxyConfig config = next.config();
        if (config == null) {
            return new Reload(false, next.notices());
        }
        Optional<String> refusal =
                next.listens()
                        ? UsesrcCheck.refusal(config, false)
                        : Optional.of(ProxyRun.NO_LISTENER);
        if (refusal.isPresent()) {
            return next.refused(refusal.get());
        }
        try {
            server.reload(config, bound);
            setup = nextSetup;
            files = next.files();
            List<Notice> notices = new ArrayList<>(next.notices());
            KernelLimits.apply(config.global())
                    .forEach(each -> notices.add(new Notice(Severity.WARNING, each.text())));
            StartupFiles.takeUnchecked().forEach(file -> notices.add(unchecked(file)));
            server.startupLogs(Notice.lines(notices));
            return new Reload(true, notices);
        } catch (ServerStartException e) {
            return next.refused(Configuration.located(e.position(), e));
        } catch (RuntimeException bug) {
            // A bug during a reload must not terminate a proxy that is serving traffic.
            LOG.error("reload", bug);
            return next.refused("internal error: " + bug);
        }
    }

    private static Notice unchecked(Path file) {
        return new Notice(
                Severity.WARNING,
                file
                        + " is still the file that was read last: the 'user' of the process may not enter its directory. If another file has taken its name, restart.");
    }

    @Override
    public Reload check(Path file, byte[] content) {
        Configuration next = Configuration.load(setup, kind, Map.of(file, content));
        return next.config() == null || next.listens()
                ? new Reload(next.config() != null, next.notices())
                : next.refused(ProxyRun.NO_LISTENER);
    }

    /** Pauses or resumes accepting on all frontends. */
    void accept(boolean enabled) {
        for (Proxy proxy : config().proxies()) {
            if (proxy.frontend() != null) {
                server.command((enabled ? "enable" : "disable") + " frontend " + proxy.name());
            }
        }
    }

    void drain() {
        events.emit(EventKind.PROCESS_STOPPED, NAME, "");
        server.drain();
    }

    void stop() {
        events.emit(EventKind.PROCESS_STOPPED, NAME, "");
        server.stop();
    }

    void awaitEnd() throws InterruptedException {
        server.awaitEnd();
        events.close();
    }
}
