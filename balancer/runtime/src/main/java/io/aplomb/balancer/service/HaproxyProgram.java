package io.aplomb.balancer.service;

import io.aplomb.api.event.EventKind;
import io.aplomb.balancer.admin.MasterControl;
import io.aplomb.balancer.engine.ProxyServer;
import io.aplomb.balancer.engine.ServerOptions;
import io.aplomb.balancer.engine.ServerStartException;
import io.aplomb.balancer.haproxy.compile.HaproxyConfig;
import io.aplomb.balancer.haproxy.compile.LoadOptions;
import io.aplomb.balancer.haproxy.compile.LoadResult;
import io.aplomb.balancer.haproxy.syntax.ConfigSource;
import io.aplomb.balancer.model.Bind;
import io.aplomb.balancer.model.GlobalSettings;
import io.aplomb.balancer.model.Lifecycle;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.model.ProxyConfig;
import io.aplomb.balancer.nginx.compile.NginxConfig;
import io.aplomb.balancer.service.cli.ConfigurationFiles;
import io.aplomb.balancer.service.cli.ProxyProgram;
import io.aplomb.balancer.service.cli.ProxyProgram.Notice;
import io.aplomb.balancer.service.cli.ProxyProgram.Reload;
import io.aplomb.balancer.service.cli.ProxyProgram.Setup;
import io.aplomb.balancer.service.cli.ProxyProgram.StartException;
import io.aplomb.balancer.service.cli.ProxyRun;
import io.aplomb.balancer.tls.StartupFiles;
import io.aplomb.balancer.transport.InheritedSockets;
import io.aplomb.balancer.transport.SocketTransfer;
import io.aplomb.balancer.transport.Transport;
import io.aplomb.base.Diagnostic;
import io.aplomb.base.Severity;
import io.aplomb.base.SourcePosition;
import io.aplomb.host.control.ControlSocket;
import io.aplomb.host.control.ProcessRegistry;
import io.aplomb.host.events.EventJournal;
import io.aplomb.host.process.Privileges;
import io.aplomb.linux.ProcessFlags;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Loads a {@code haproxy.cfg} or {@code nginx.conf} and runs the proxy on it. */
public final class HaproxyProgram implements ProxyProgram {

    private static final Logger LOG = LoggerFactory.getLogger(HaproxyProgram.class);
    private static final int AUTOMATIC_LOOPS = 0;

    /** The subject of timeline events. */
    private static final String NAME = "aplomb proxy";

    private final String version;

    public HaproxyProgram(String version) {
        this.version = version;
    }

    @Override
    public Loaded load(Setup setup) {
        return load(setup, Map.of());
    }

    /** Returns the parsed configuration; empty if it has errors. */
    static Optional<ProxyConfig> configuration(Setup setup) {
        return Optional.ofNullable(new HaproxyProgram("").load(setup, Map.of()).config);
    }

    /**
     * @param overrides content to use in place of that of the given files
     */
    private LoadedConfiguration load(Setup setup, Map<Path, byte[]> overrides) {
        List<ConfigSource> sources = new ArrayList<>();
        for (Path name : setup.files()) {
            Path reading = name;
            try {
                for (Path file : ConfigurationFiles.current(name)) {
                    reading = file;
                    sources.add(source(file, overrides.get(file.toAbsolutePath())));
                }
            } catch (IOException e) {
                return unloadable(setup, "%s: cannot be read: %s".formatted(reading, e));
            }
        }
        String host = hostName();
        DiskFiles files = new DiskFiles(setup.directory());
        LoadOptions options =
                new LoadOptions(
                        host,
                        setup.localPeer().orElse(host),
                        setup.maxConnections().orElse(0),
                        setup.defaultProxyMaxConnections().orElse(0),
                        setup.debugFlags());
        LoadResult result =
                NginxConfig.isLanguageOf(sources)
                        ? NginxConfig.load(sources, files, options)
                        : HaproxyConfig.load(
                                sources, MasterSocket.environment(setup), files, options);
        if (result.config() != null && lacksMaster(setup, result.config())) {
            return unloadable(
                    setup,
                    "Can't use a 'program' section without master worker mode: add -W, or 'master-worker' in global.");
        }
        return new LoadedConfiguration(
                setup,
                sources.stream()
                        .map(each -> Path.of(each.name()).toAbsolutePath().toString())
                        .toList(),
                result.config(),
                result.diagnostics().stream().map(HaproxyProgram::notice).toList());
    }

    private LoadedConfiguration unloadable(Setup setup, String why) {
        return new LoadedConfiguration(
                setup, List.of(), null, List.of(new Notice(Severity.ALERT, why)));
    }

    private static ConfigSource source(Path file, byte @Nullable [] override) throws IOException {
        byte[] content = override == null ? read(file) : override;
        return new ConfigSource(file.toString(), new String(content, StandardCharsets.ISO_8859_1));
    }

    /**
     * Reads a file. If it is not visible, so that a replacement would go unnoticed, the reload must
     * not appear to succeed.
     */
    private static byte[] read(Path file) throws IOException {
        return Files.exists(file) ? StartupFiles.bytes(file) : StartupFiles.current(file);
    }

    private static Notice unchecked(Path file) {
        return new Notice(
                Severity.WARNING,
                file
                        + " is still the file that was read last: the 'user' of the process may not enter its directory. If another file has taken its name, restart.");
    }

    private static boolean lacksMaster(Setup setup, ProxyConfig config) {
        Lifecycle lifecycle = config.global().process().lifecycle();
        return !lifecycle.programs().isEmpty() && !lifecycle.masterWorker() && !setup.master();
    }

    /**
     * Fetches the listening sockets of the old process ({@code -x}). As in HAProxy, only master
     * mode continues without them.
     */
    private static InheritedSockets inherit(Setup setup, boolean master) throws StartException {
        if (setup.formerSocket().isEmpty()) {
            return InheritedSockets.none();
        }
        Path socket = setup.directory().resolve(setup.formerSocket().get());
        try {
            return SocketTransfer.fetch(socket);
        } catch (IOException refused) {
            String why =
                    "Failed to get the sockets from the old process! %s: %s"
                            .formatted(socket, refused.getMessage());
            if (!master) {
                throw new StartException(why, refused);
            }
            LOG.warn("{}", why);
            return InheritedSockets.none();
        }
    }

    /**
     * Checks privileges and sets limits early, so that a failure occurs before an old process is
     * asked to stop.
     */
    private static void prepareProcess(ProxyConfig config) throws StartException {
        GlobalSettings global = config.global();
        try {
            boolean dropsRoot = Privileges.targetUid(identity(global.process())).isPresent();
            Optional<String> unsupported = UsesrcCheck.refusal(config, dropsRoot);
            if (unsupported.isPresent()) {
                throw new StartException(unsupported.get());
            }
        } catch (IOException unknown) {
            throw new StartException(String.valueOf(unknown.getMessage()), unknown);
        }
        for (Notice notice : KernelLimits.apply(global)) {
            if (notice.severity() == Severity.ALERT) {
                throw new StartException(notice.text());
            }
            LOG.warn("{}", notice.text());
        }
    }

    /**
     * Starts the privileged process. As in HAProxy, only master mode keeps a process running as
     * root.
     */
    private static RootAccess keepRoot(Setup setup, GlobalSettings global) throws StartException {
        RootAccess root = new RootAccess();
        try {
            Privileges.targetUid(identity(global.process()))
                    .ifPresent(user -> root.keep(user, global.threads(), setup));
            return root;
        } catch (IOException unknown) {
            throw new StartException(String.valueOf(unknown.getMessage()), unknown);
        }
    }

    private static Privileges.Identity identity(GlobalSettings.ProcessSettings process) {
        return new Privileges.Identity(
                process.user(), process.group(), process.uid(), process.gid());
    }

    private static Notice notice(Diagnostic diagnostic) {
        Severity severity =
                switch (diagnostic.severity()) {
                    case ERROR -> Severity.ALERT;
                    case WARNING -> Severity.WARNING;
                    case ADVICE -> Severity.DIAG;
                    case NOTICE -> Severity.NOTICE;
                };
        return new Notice(severity, diagnostic.render());
    }

    private static String hostName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException unresolved) {
            return "localhost";
        }
    }

    /** A loaded configuration. A reload reads the same files and directories again. */
    private final class LoadedConfiguration implements Loaded {

        private final Setup setup;
        private final List<String> files;
        private final @Nullable ProxyConfig config;
        private final List<Notice> notices;

        LoadedConfiguration(
                Setup setup,
                List<String> files,
                @Nullable ProxyConfig config,
                List<Notice> notices) {
            this.setup = setup;
            this.files = files;
            this.config = config;
            this.notices = List.copyOf(notices);
        }

        @Override
        public List<Notice> notices() {
            return notices;
        }

        @Override
        public boolean listens() {
            return config != null
                    && (!config.global().statsSockets().isEmpty()
                            || config.proxies().stream().anyMatch(LoadedConfiguration::listens));
        }

        private static boolean listens(Proxy proxy) {
            Proxy.FrontendPart frontend = proxy.frontend();
            return !proxy.disabled() && frontend != null && !frontend.binds().isEmpty();
        }

        @Override
        public Optional<String> unusableCertificate() {
            try {
                if (config != null) {
                    ProxyServer.checkCertificates(config);
                }
                return Optional.empty();
            } catch (ServerStartException unusable) {
                return Optional.of(located(unusable));
            }
        }

        @Override
        public boolean daemon() {
            return process().map(GlobalSettings.ProcessSettings::daemon).orElse(false);
        }

        @Override
        public boolean master() {
            return process().map(settings -> settings.lifecycle().masterWorker()).orElse(false);
        }

        @Override
        public boolean quiet() {
            return process().map(GlobalSettings.ProcessSettings::quiet).orElse(false);
        }

        @Override
        public Optional<Path> pidFile() {
            return process()
                    .map(GlobalSettings.ProcessSettings::pidFile)
                    .map(setup.directory()::resolve);
        }

        private Optional<GlobalSettings.ProcessSettings> process() {
            return Optional.ofNullable(config)
                    .map(ProxyConfig::global)
                    .map(GlobalSettings::process);
        }

        @Override
        public Running start() throws StartException {
            if (config == null) {
                throw new StartException("the configuration has errors");
            }
            prepareProcess(config);
            boolean master = setup.master() || master();
            RootAccess root = master ? keepRoot(setup, config.global()) : new RootAccess();
            InheritedSockets inherited = inherit(setup, master);
            EventJournal events = EventJournal.open(setup.environment(), "proxy");
            try (inherited) {
                ServerOptions options =
                        new ServerOptions(AUTOMATIC_LOOPS, Transport.best(), version, events);
                ProxyServer server =
                        ProxyServer.start(config, options, SystemClock.INSTANCE, inherited);
                server.startupLogs(Notice.lines(notices));
                events.emit(EventKind.PROCESS_STARTED, NAME, "");
                return new RunningServer(
                        setup, files, config.global().process(), server, events, root);
            } catch (ServerStartException e) {
                events.close();
                throw new StartException(located(e), e);
            }
        }
    }

    /** A running server and its configuration files. */
    private final class RunningServer implements Running, ManagedProxy.ConfigSet {

        private final Setup setup;
        private final GlobalSettings.ProcessSettings process;
        private final ProxyServer server;
        private final EventJournal events;
        private final ControlSocket controlSocket;
        private final ProgramSupervisor programs;
        private final RootAccess root;
        private volatile List<String> files;
        private volatile int exitStatus;

        RunningServer(
                Setup setup,
                List<String> files,
                GlobalSettings.ProcessSettings process,
                ProxyServer server,
                EventJournal events,
                RootAccess root) {
            this.setup = setup;
            this.files = files;
            this.process = process;
            this.server = server;
            this.events = events;
            this.root = root;
            this.programs = new ProgramSupervisor(setup.directory(), this::programFailed);
            ProcessRegistry.register(setup.environment(), "proxy", setup.files());
            this.controlSocket =
                    ControlSocket.open(
                            setup.environment(), "proxy", new ManagedProxy(server, this));
        }

        @Override
        public List<String> names() {
            return files;
        }

        @Override
        public List<Notice> finishStartup() throws StartException {
            List<Notice> warnings = dropPrivileges();
            List<String> problems = startPrograms();
            if (!problems.isEmpty()) {
                throw new StartException(String.join("\n", problems));
            }
            return warnings;
        }

        private List<String> startPrograms() {
            ProxyConfig config = server.engine().proxies().config();
            return programs.apply(config.global().process().lifecycle(), config.environment());
        }

        private void programFailed(int status) {
            exitStatus = status;
            stop();
        }

        @Override
        public List<MasterControl.Child> programs() {
            return programs.list();
        }

        @Override
        public int exitStatus() {
            return exitStatus;
        }

        private List<Notice> dropPrivileges() throws StartException {
            try {
                root.awaitStarted();
                StartupFiles.holdOpen();
                Optional<String> warnings = Privileges.drop(identity(process));
                StartupFiles.seal();
                if (process.limits().dumpable()) {
                    ProcessFlags.allowCoreDumps();
                }
                return warnings.map(warning -> new Notice(Severity.WARNING, warning)).stream()
                        .toList();
            } catch (IOException refused) {
                throw new StartException(String.valueOf(refused.getMessage()), refused);
            }
        }

        @Override
        public void listenForMaster(String bind, MasterControl control) throws StartException {
            try {
                server.listenForMaster(MasterSocket.read(bind), control);
            } catch (ServerStartException refused) {
                throw new StartException(String.valueOf(refused.getMessage()), refused);
            }
        }

        /**
         * Reloads the configuration. Requests from signals and from the control socket are
         * serialized.
         */
        @Override
        public synchronized Reload reload() {
            return root.reload(this::reload);
        }

        private Reload reload(Function<List<Bind>, InheritedSockets> binder) {
            LoadedConfiguration next = load(setup, Map.of());
            if (next.config == null) {
                return new Reload(false, next.notices());
            }
            if (!next.listens()) {
                return refused(next, ProxyRun.NO_LISTENER);
            }
            Optional<String> unsupported = UsesrcCheck.refusal(next.config, false);
            if (unsupported.isPresent()) {
                return refused(next, unsupported.get());
            }
            try {
                server.reload(next.config, binder);
                files = next.files;
                List<Notice> notices = new ArrayList<>(next.notices());
                KernelLimits.apply(next.config.global())
                        .forEach(each -> notices.add(new Notice(Severity.WARNING, each.text())));
                startPrograms()
                        .forEach(problem -> notices.add(new Notice(Severity.WARNING, problem)));
                StartupFiles.takeUnchecked().forEach(file -> notices.add(unchecked(file)));
                server.startupLogs(Notice.lines(notices));
                return new Reload(true, notices);
            } catch (ServerStartException e) {
                return refused(next, located(e));
            } catch (RuntimeException bug) {
                // A bug during a reload must not terminate a proxy that is serving traffic.
                LOG.error("reload", bug);
                return refused(next, "internal error: " + bug);
            }
        }

        @Override
        public Reload check(Path file, byte[] content) {
            LoadedConfiguration next = load(setup, Map.of(file, content));
            return next.config == null || next.listens()
                    ? new Reload(next.config != null, next.notices())
                    : refused(next, ProxyRun.NO_LISTENER);
        }

        private Reload refused(LoadedConfiguration next, String why) {
            List<Notice> notices = new ArrayList<>(next.notices());
            notices.add(new Notice(Severity.ALERT, why));
            return new Reload(false, notices);
        }

        @Override
        public void accept(boolean enabled) {
            for (Proxy proxy : server.engine().proxies().config().proxies()) {
                if (proxy.frontend() != null) {
                    var _ =
                            server.command(
                                    (enabled ? "enable" : "disable") + " frontend " + proxy.name());
                }
            }
        }

        @Override
        public void drain() {
            events.emit(EventKind.PROCESS_STOPPED, NAME, "");
            programs.drain();
            server.drain();
        }

        @Override
        public void stop() {
            events.emit(EventKind.PROCESS_STOPPED, NAME, "");
            controlSocket.close();
            programs.stop();
            server.stop();
        }

        @Override
        public void awaitEnd() throws InterruptedException {
            server.awaitEnd();
            programs.stop();
            controlSocket.close();
            events.close();
        }
    }

    private static String located(ServerStartException refusal) {
        SourcePosition position = refusal.position();
        return position == null
                ? String.valueOf(refusal.getMessage())
                : "%s:%d: %s".formatted(position.file(), position.line(), refusal.getMessage());
    }
}
