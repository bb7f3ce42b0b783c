package io.aplomb.balancer.service.cli;

import io.aplomb.balancer.haproxy.syntax.ConfigReader;
import io.aplomb.balancer.haproxy.syntax.ReadOptions;
import io.aplomb.balancer.service.cli.HaproxyCommandLine.UsageException;
import io.aplomb.balancer.service.cli.ProxyProgram.Loaded;
import io.aplomb.balancer.service.cli.ProxyProgram.Running;
import io.aplomb.balancer.service.cli.ProxyProgram.Setup;
import io.aplomb.balancer.service.cli.ProxyProgram.StartException;
import io.aplomb.base.Diagnostics;
import io.aplomb.host.process.Daemon;
import io.aplomb.host.process.PidFile;
import io.aplomb.host.process.ProcessName;
import io.aplomb.host.process.ProcessSignals;
import io.aplomb.host.process.SystemdNotifier;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * One invocation of {@code aplomb proxy}. The exit code is 0 for a successful check and for a clean
 * stop, and 1 for most failures.
 *
 * <p>{@link #run} blocks until the proxy has stopped.
 */
public final class ProxyRun {
    private static final int OK = 0;
    private static final int FAILED = 1;

    /** The exit code of {@code -c} for a valid configuration without listeners. */
    private static final int NOT_STARTABLE = 2;

    /** The exit code of {@code -cc} for a condition that cannot be evaluated. */
    private static final int NO_CONDITION = 2;

    /** The message for a configuration without listeners. */
    public static final String NO_LISTENER =
            "No enabled listener found (check for 'bind' directives)";

    private final Optional<ProxyProgram> engine;
    private final Map<String, String> environment;
    private final Supplier<ProcessSignals> signals;
    private final PrintStream out;
    private final PrintStream err;
    private final String version;

    /**
     * @param engine the proxy implementation; empty in a build without one
     * @param signals installs the signal handlers; called once, before anything is opened
     * @param version the Aplomb version, for {@code -v}
     */
    public ProxyRun(
            Optional<ProxyProgram> engine,
            Map<String, String> environment,
            Supplier<ProcessSignals> signals,
            PrintStream out,
            PrintStream err,
            String version) {
        this.engine = engine;
        this.environment = Map.copyOf(environment);
        this.signals = signals;
        this.out = out;
        this.err = err;
        this.version = version;
    }

    /** Runs with the arguments after {@code aplomb proxy} and returns the exit code. */
    public int run(List<String> argv) {
        ProxyTerminal terminal = new ProxyTerminal(out, err, version);
        try {
            return run(HaproxyCommandLine.parse(argv), terminal);
        } catch (UsageException invalid) {
            terminal.raw("aplomb proxy: " + invalid.getMessage());
            terminal.raw(ProxyUsage.text());
            return FAILED;
        } catch (ConfigurationFiles.MissingException missing) {
            terminal.alert("config : " + missing.getMessage());
            return FAILED;
        }
    }

    private int run(HaproxyArguments arguments, ProxyTerminal terminal)
            throws UsageException, ConfigurationFiles.MissingException {
        if (arguments.has(HaproxyOption.VERSION) || arguments.has(HaproxyOption.VERSION_FULL)) {
            ProxyUsage.version(version, arguments.has(HaproxyOption.VERSION_FULL))
                    .forEach(out::println);
            return OK;
        }
        if (arguments.condition().isPresent()) {
            return evaluate(arguments.condition().get(), terminal);
        }
        terminal.quiet(arguments.quiet(false));
        terminal.advise(
                arguments.has(HaproxyOption.CHECK) || arguments.debugFlags().contains("-dD"));
        if (arguments.files().isEmpty()) {
            throw new UsageException("no configuration file given: use -f FILE");
        }
        Setup setup = setup(arguments, environment);
        if (ConfigurationFiles.expand(arguments.files(), setup.directory()).isEmpty()) {
            throw new UsageException("no *.cfg file in " + String.join(", ", arguments.files()));
        }
        if (engine.isEmpty()) {
            terminal.alert("the proxy engine is not in this build: nothing was checked or started");
            return FAILED;
        }
        return run(engine.get(), arguments, setup, terminal);
    }

    /** Implements {@code -cc}. */
    private int evaluate(String condition, ProxyTerminal terminal) {
        Diagnostics diagnostics = new Diagnostics();
        boolean holds = ConfigReader.holds(condition, ReadOptions.of(environment), diagnostics);
        if (diagnostics.hasErrors()) {
            terminal.alert(
                    "config : Failed to evaluate condition: "
                            + diagnostics.all().getFirst().message());
            return NO_CONDITION;
        }
        return holds ? OK : FAILED;
    }

    private static Setup setup(HaproxyArguments arguments, Map<String, String> environment) {
        Path directory = Path.of(arguments.directory().orElse("")).toAbsolutePath().normalize();
        return new Setup(
                arguments.files().stream().map(directory::resolve).toList(),
                directory,
                environment,
                arguments.maxConnections(),
                arguments.defaultMaxConnections(),
                arguments.memoryMb(),
                arguments.peer(),
                arguments.has(HaproxyOption.DEBUG),
                arguments.debugFlags(),
                arguments.master(),
                arguments.masterSockets(),
                arguments.formerSocket());
    }

    private int run(
            ProxyProgram program, HaproxyArguments arguments, Setup setup, ProxyTerminal terminal) {
        Optional<Daemon.Child> child = Daemon.child(environment);
        boolean mayDaemonize =
                child.isEmpty()
                        && !arguments.foreground()
                        && arguments.signal().isEmpty()
                        && !arguments.has(HaproxyOption.CHECK);
        if (mayDaemonize && arguments.has(HaproxyOption.DAEMON)) {
            return daemonize(terminal); // The child checks the configuration.
        }
        Loaded loaded = program.load(setup);
        terminal.quiet(arguments.quiet(loaded.quiet()) || arguments.signal().isPresent());
        if (loaded.valid() && mayDaemonize && loaded.daemon()) {
            return daemonize(terminal); // The child prints the notices.
        }
        terminal.notices(loaded.notices());
        Optional<String> fatalError = fatalError(arguments, loaded);
        if (fatalError.isPresent()) {
            terminal.alert("config : " + fatalError.get());
            return FAILED;
        }
        if (arguments.has(HaproxyOption.CHECK)) {
            return checked(loaded, terminal);
        }
        if (arguments.signal().isPresent()) {
            return signal(arguments, setup, loaded, terminal);
        }
        if (!loaded.listens()) {
            terminal.alert(NO_LISTENER + " ! Exiting.");
            return FAILED;
        }
        return serve(loaded, arguments, pidFile(arguments, setup, loaded), child, terminal);
    }

    private static int signal(
            HaproxyArguments arguments, Setup setup, Loaded loaded, ProxyTerminal terminal) {
        if (!loaded.isNginx()) {
            terminal.alert("-s needs an nginx configuration");
            return FAILED;
        }
        try {
            NginxControl.send(
                    arguments.signal().orElseThrow(), pidFile(arguments, setup, loaded), setup);
            return OK;
        } catch (IOException failure) {
            terminal.alert(String.valueOf(failure.getMessage()));
            return FAILED;
        }
    }

    private static int checked(Loaded loaded, ProxyTerminal terminal) {
        Optional<String> unusable = loaded.unusableCertificate();
        if (unusable.isPresent()) {
            terminal.alert("config : " + unusable.get());
            return FAILED;
        }
        if (!loaded.listens()) {
            terminal.println(
                    "Configuration file has no error but will not start (no listener) => exit(2).",
                    false);
            return NOT_STARTABLE;
        }
        if (!loaded.notices().isEmpty()) {
            terminal.println("Warnings were found.", false);
        }
        terminal.println("Configuration file is valid", false);
        return OK;
    }

    private static Optional<String> fatalError(HaproxyArguments arguments, Loaded loaded) {
        if (!loaded.valid()) {
            return Optional.of("Fatal errors found in configuration.");
        }
        boolean warned =
                loaded.notices().stream()
                        .anyMatch(notice -> notice.severity() == ProxyProgram.Severity.WARNING);
        if (warned && arguments.has(HaproxyOption.ZERO_WARNING)) {
            return Optional.of("Some warnings were found and 'zero-warning' is set. Aborting.");
        }
        return Optional.empty();
    }

    private static Optional<Path> pidFile(HaproxyArguments arguments, Setup setup, Loaded loaded) {
        return arguments.pidFile().map(setup.directory()::resolve).or(loaded::pidFile);
    }

    private static int daemonize(ProxyTerminal terminal) {
        try {
            return Daemon.launch().isPresent() ? OK : FAILED;
        } catch (IOException refused) {
            terminal.alert("could not go into the background: " + refused);
            return FAILED;
        }
    }

    private int serve(
            Loaded loaded,
            HaproxyArguments arguments,
            Optional<Path> pidFile,
            Optional<Daemon.Child> child,
            ProxyTerminal terminal) {
        ProcessSignals requests = signals.get();
        if (loaded.isNginx()) {
            requests.useNginxMeanings();
        } else if (arguments.master() || loaded.master()) {
            requests.exitAsMaster();
        }
        Running running;
        try {
            running = loaded.start();
        } catch (StartException refused) {
            terminal.alert(String.valueOf(refused.getMessage()));
            return FAILED;
        }
        Optional<SystemdNotifier> systemd =
                arguments.has(HaproxyOption.MASTER_SYSTEMD)
                        ? Optional.of(new SystemdNotifier(environment))
                        : Optional.empty();
        ReloadCoordinator reloads =
                new ReloadCoordinator(running, terminal, systemd, loaded.notices());
        try {
            if (pidFile.isPresent()) {
                PidFile.write(pidFile.get());
            }
            // Must precede dropping privileges, after which the kernel refuses it.
            ProcessName.apply();
            for (String bind : arguments.masterSockets()) {
                running.listenForMaster(bind, reloads);
            }
            OldProcesses.stop(arguments);
            terminal.notices(running.finishStartup());
            if (child.isPresent()) {
                child.get().ready();
            }
            reloads.ready();
        } catch (StartException | IOException refused) {
            terminal.alert("could not become a server: " + refused.getMessage());
            running.stop();
            return FAILED;
        }
        NginxControl nginx = new NginxControl(running, pidFile, child.isPresent());
        int status = new SignalLoop(running, requests, reloads, nginx).runUntilStopped();
        if (loaded.isNginx()) {
            nginx.removePidFile();
        }
        return status;
    }

    /** Applies signal requests to the running proxy, one at a time. */
    private record SignalLoop(
            Running running,
            ProcessSignals requests,
            ReloadCoordinator reloads,
            NginxControl nginx) {
        int runUntilStopped() {
            Thread.ofPlatform().daemon().name("await-end").start(this::reportEnd);
            try {
                while (true) {
                    switch (requests.take()) {
                        case STOP -> {
                            reloads.stopping();
                            running.stop();
                            return requests.exitCode();
                        }
                        case DRAIN -> {
                            reloads.stopping();
                            running.drain();
                        }
                        case PAUSE -> running.accept(false);
                        case RESUME -> running.accept(true);
                        case RELOAD -> {
                            nginx.resume();
                            reloads.reload();
                        }
                        case REOPEN -> running.reopenLogs();
                        case UPGRADE -> nginx.upgrade();
                        case SUSPEND -> nginx.suspend();
                        // No signal maps to these for a proxy.
                        case DETACH, WRITE_DATA, WRITE_STATISTICS -> {}
                        case ENDED -> {
                            return running.exitStatus();
                        }
                    }
                }
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                running.stop();
                return FAILED;
            }
        }

        private void reportEnd() {
            try {
                running.awaitEnd();
                requests.request(ProcessSignals.Request.ENDED);
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
