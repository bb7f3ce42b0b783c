package io.aplomb.monitoring.cli;

import io.aplomb.api.event.EventKind;
import io.aplomb.host.control.ControlSocket;
import io.aplomb.host.control.ProcessRegistry;
import io.aplomb.host.events.EventJournal;
import io.aplomb.host.logging.Logging;
import io.aplomb.host.logging.Syslog;
import io.aplomb.host.process.Daemon;
import io.aplomb.host.process.PidFile;
import io.aplomb.host.process.ProcessSignals;
import io.aplomb.host.process.ProgramVersion;
import io.aplomb.linux.SystemError;
import io.aplomb.monitoring.cli.MonOptions.Option;
import io.aplomb.monitoring.cli.MonOptions.UsageException;
import io.aplomb.monitoring.model.MonitorConfig;
import io.aplomb.monitoring.node.MonitorFiles;
import io.aplomb.monitoring.node.MonitorNode;
import io.aplomb.monitoring.node.NodeAttributes;
import io.aplomb.monitoring.watch.Input;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The command {@code aplomb mon}. Blocks the calling thread. Exits with 0 after a successful check
 * or an orderly shutdown, and with 1 otherwise.
 */
public final class MonRun {

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.mon");
    private static final String NAME = "aplomb mon";
    private static final String DEFAULT_FILE = "/etc/mon/mon.cf";
    private static final int OK = 0;
    private static final int FAILED = 1;

    private final Map<String, String> environment;
    private final Supplier<ProcessSignals> signals;
    private final PrintStream out;
    private final PrintStream err;

    /**
     * Creates the command.
     *
     * @param signals installs the process's signal handlers; called once, before anything is opened
     */
    public MonRun(
            Map<String, String> environment,
            Supplier<ProcessSignals> signals,
            PrintStream out,
            PrintStream err) {
        this.environment = Map.copyOf(environment);
        this.signals = signals;
        this.out = out;
        this.err = err;
    }

    /** Runs the command with the arguments after {@code aplomb mon} and returns the exit code. */
    public int run(List<String> arguments) {
        try {
            MonOptions options = MonOptions.parse(arguments);
            if (options.has(Option.HELP)) {
                out.println(MonUsage.text());
                return OK;
            }
            if (options.has(Option.VERSION)) {
                out.println("aplomb " + ProgramVersion.number());
                return OK;
            }
            return run(options);
        } catch (UsageException e) {
            err.println(NAME + ": " + e.getMessage());
            err.println("see aplomb mon --help");
            return FAILED;
        } catch (FileSystemException e) {
            err.println(
                    "%s: %s: %s"
                            .formatted(
                                    NAME,
                                    e.getFile(),
                                    e.getReason() == null ? SystemError.reason(e) : e.getReason()));
            return FAILED;
        } catch (IOException e) {
            err.println(NAME + ": " + e);
            return FAILED;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return FAILED;
        }
    }

    private int run(MonOptions options) throws IOException, UsageException, InterruptedException {
        Path file = Path.of(options.text(Option.FILE).orElse(DEFAULT_FILE)).toAbsolutePath();
        Optional<Daemon.Child> child = Daemon.child(environment);
        MonLoader loader = new MonLoader(file, new MonOverrides(options));
        MonLoader.Loaded loaded = loader.load();
        // When daemonizing, the child prints the diagnostics to the same terminal.
        boolean parent = options.has(Option.FORK) && child.isEmpty();
        if (!loaded.findings().isEmpty() && (!parent || loaded.config().isEmpty())) {
            err.println(loaded.text());
        }
        if (loaded.config().isEmpty()) {
            err.println(NAME + ": the configuration is refused; nothing was started");
            return FAILED;
        }
        if (options.has(Option.CHECK)) {
            out.println("Configuration file is valid");
            return OK;
        }
        if (parent) {
            return daemonize();
        }
        MonitorConfig config = loaded.config().get();
        Logging.use(
                child.isPresent() ? Optional.of(syslog(config)) : Optional.empty(),
                child.isEmpty(),
                options.has(Option.DEBUG));
        return serve(options, config, loader, file, child);
    }

    private static Syslog syslog(MonitorConfig config) {
        int facility = Syslog.facility(config.settings().facility()).orElse(Syslog.DAEMON);
        return new Syslog(Syslog.DEFAULT_SOCKET, facility, "aplomb-mon");
    }

    private int daemonize() throws IOException {
        return Daemon.launch().isPresent() ? OK : FAILED;
    }

    private int serve(
            MonOptions options,
            MonitorConfig config,
            MonLoader loader,
            Path file,
            Optional<Daemon.Child> child)
            throws IOException, InterruptedException {
        ProcessSignals requests = signals.get();
        Path directory =
                options.text(Option.STATE)
                        .map(Path::of)
                        .orElse(MonitorStateDirectory.of(environment));
        String machine = EventJournal.nodeName(environment);
        try (EventJournal events = EventJournal.open(environment, "mon");
                MonitorFiles files = MonitorFiles.open(directory);
                MonitorNode node =
                        MonitorNode.start(config, files, events, machine, NodeAttributes.NONE)) {
            if (options.has(Option.STOPPED)) {
                LOG.info("{}", node.execute(new Input.Run(false)).text());
            }
            MonReload reload = new MonReload(loader, node);
            ProcessRegistry.register(environment, "mon", List.of(file));
            try (var _ =
                            ControlSocket.open(
                                    environment, "mon", new MonManagedService(node, reload, file));
                    var _ = MoncmdRun.serve(directory, new MonCommandRunner(node, reload))) {
                String pidFile = config.settings().locations().processId();
                if (!pidFile.isEmpty()) {
                    PidFile.write(Path.of(pidFile));
                }
                if (child.isPresent()) {
                    child.get().ready();
                }
                LOG.info("monitoring {} services", config.services().size());
                events.emit(EventKind.PROCESS_STARTED, NAME, "");
                handleSignals(requests, reload);
                events.emit(EventKind.PROCESS_STOPPED, NAME, "");
            }
        }
        return OK;
    }

    private static void handleSignals(ProcessSignals requests, MonReload reload)
            throws InterruptedException {
        while (true) {
            switch (requests.take()) {
                case STOP, ENDED -> {
                    return;
                }
                case RELOAD -> {
                    reload.reload();
                }
                case DETACH,
                        DRAIN,
                        PAUSE,
                        RESUME,
                        REOPEN,
                        UPGRADE,
                        SUSPEND,
                        WRITE_DATA,
                        WRITE_STATISTICS -> {
                    // These requests do not apply to monitoring.
                }
            }
        }
    }
}
