package io.aplomb.daemon;

import io.aplomb.base.command.Arguments;
import io.aplomb.cluster.pki.NativeCipher;
import io.aplomb.daemon.machine.DaemonSettings;
import io.aplomb.daemon.service.Components;
import io.aplomb.databases.postgresql.SaltedPasswords;
import io.aplomb.host.events.EventJournal;
import io.aplomb.host.process.ProcessSignals;
import io.aplomb.host.process.ProgramVersion;
import io.aplomb.host.process.StateDirectory;
import io.aplomb.host.process.SystemdNotifier;
import io.aplomb.host.time.InternalErrors;
import io.aplomb.linux.Processes;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The command {@code aplomb daemon}, the one service of a machine. It runs the cluster node, if
 * there is one, and the components of the configuration directory, in the foreground.
 */
public final class DaemonRun {
    /** The subcommand name. */
    public static final String NAME = "daemon";

    private static final String CONFIGURATION_OPTION = "--config-dir";
    private static final Logger LOG = LoggerFactory.getLogger("aplomb.daemon");

    private final Map<String, String> environment;
    private final Supplier<ProcessSignals> signals;
    private final PrintStream err;

    /**
     * Creates the command.
     *
     * @param signals installs the process's signal handlers; called once, before anything is opened
     */
    public DaemonRun(
            Map<String, String> environment, Supplier<ProcessSignals> signals, PrintStream err) {
        this.environment = new HashMap<>(environment);
        this.signals = signals;
        this.err = err;
    }

    /**
     * Runs until SIGINT or SIGTERM, which stop everything, or until SIGUSR1, which leaves the
     * balancers, addresses and resources running for the next daemon. SIGHUP reads the
     * configuration directory again.
     *
     * @return 0, or 1 if the daemon could not start
     */
    public int run(Arguments command) {
        InternalErrors.recordUncaught();
        ProcessSignals requests = signals.get();
        NativeCipher.install();
        SaltedPasswords.install();
        Path configuration =
                Path.of(
                                command.value(
                                        CONFIGURATION_OPTION,
                                        Components.DEFAULT_DIRECTORY.toString()))
                        .toAbsolutePath();
        try {
            StateDirectory state = state(command.value(StateDirectory.OPTION, ""));
            DaemonSettings settings =
                    DaemonSettings.of(state, ProgramVersion.number(), environment);
            try (EventJournal events = EventJournal.open(environment, "cluster");
                    MachineDaemon daemon = new MachineDaemon(settings, configuration, events)) {
                serve(daemon, requests);
            }
            return 0;
        } catch (IOException refused) {
            err.println("Error: " + refused.getMessage());
            return 1;
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
            return 1;
        }
    }

    private StateDirectory state(String named) throws IOException {
        if (!named.isEmpty()) {
            environment.put(StateDirectory.VARIABLE, StateDirectory.at(named).path().toString());
        }
        StateDirectory state = StateDirectory.of(environment);
        if (Processes.getuid() == 0) {
            return state;
        }
        if (state.path().equals(StateDirectory.DEFAULT) && !Files.isWritable(state.path())) {
            state =
                    StateDirectory.ofUser(environment)
                            .orElseThrow(() ->
                                    new IOException(
                                            "HOME is not set: name a state directory with --state"));
        }
        LOG.warn(
                "not started by root: everything runs as {}, with its state in {}; virtual IPs and ports below 1024 need capabilities",
                System.getProperty("user.name"),
                state.path());
        return state;
    }

    private void serve(MachineDaemon daemon, ProcessSignals requests) throws InterruptedException {
        NeedrestartRule.install(Path.of("/"));
        SystemdNotifier systemd = new SystemdNotifier(environment);
        while (true) {
            daemon.applyConfiguration();
            String summary = daemon.summary();
            LOG.info("the daemon is ready: {}", summary);
            systemd.ready(summary);
            switch (requests.take()) {
                case STOP -> {
                    systemd.stopping("stopping everything");
                    return;
                }
                case DETACH -> {
                    systemd.stopping("exiting, and leaving the services running");
                    daemon.detach();
                    return;
                }
                // The daemon's signals make none of the other requests.
                case RELOAD,
                        DRAIN,
                        PAUSE,
                        RESUME,
                        REOPEN,
                        UPGRADE,
                        SUSPEND,
                        WRITE_DATA,
                        WRITE_STATISTICS,
                        ENDED ->
                        systemd.reloading("reading the configuration directory");
            }
        }
    }
}
