package io.aplomb.vip.cli;

import io.aplomb.host.process.Daemon;
import io.aplomb.host.process.ProcessSignals;
import io.aplomb.host.text.MessageLanguage;
import io.aplomb.linux.Capabilities;
import io.aplomb.linux.Capabilities.Capability;
import io.aplomb.vip.cli.VrrpArguments.UsageException;
import io.aplomb.vip.virtualserver.ServerTables;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The command {@code aplomb vrrp}. Blocks the calling thread. Exits with 0 after a successful check
 * or an orderly shutdown, and with 1 otherwise.
 */
public final class VrrpRun {

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.vrrp");
    private static final int OK = 0;
    private static final int FAILED = 1;

    private final Map<String, String> environment;
    private final Supplier<ProcessSignals> signals;
    private final Supplier<ServerTables> proxyFallback;
    private final PrintStream out;
    private final PrintStream err;

    /**
     * Creates the command.
     *
     * @param signals installs the process's signal handlers; called once, before anything is opened
     */
    public VrrpRun(
            Map<String, String> environment,
            Supplier<ProcessSignals> signals,
            Supplier<ServerTables> proxyFallback,
            PrintStream out,
            PrintStream err) {
        this.environment = Map.copyOf(environment);
        this.signals = signals;
        this.proxyFallback = proxyFallback;
        this.out = out;
        this.err = err;
    }

    /** Runs the command with the arguments after {@code aplomb vrrp} and returns the exit code. */
    public int run(List<String> args) {
        try {
            VrrpArguments arguments = VrrpArguments.parse(args);
            if (arguments.help()) {
                out.println(VrrpUsage.text());
                return OK;
            }
            if (arguments.signal().isPresent()) {
                out.println(SignalNumber.of(arguments.signal().get()));
                return OK;
            }
            return arguments.show() ? show(arguments) : run(arguments);
        } catch (UsageException e) {
            err.println("aplomb vrrp: " + e.getMessage());
            err.println(VrrpUsage.text());
            return FAILED;
        }
    }

    private int show(VrrpArguments arguments) {
        Path socket = arguments.socketPath();
        try {
            out.print(ReportSocket.query(socket, arguments.json() ? "json" : "text"));
            out.flush();
            return OK;
        } catch (IOException e) {
            err.println(
                    "aplomb vrrp: nothing answers at %s: %s; name it with --socket, or with the pid"
                                    .formatted(socket, e.getMessage())
                            + " file (-p) that the process has");
            return FAILED;
        }
    }

    private int run(VrrpArguments arguments) {
        Optional<Daemon.Child> child = Daemon.child(environment);
        arguments.log().apply(child.isPresent());
        VrrpLoader loader =
                new VrrpLoader(
                        arguments, MessageLanguage.isFrench(arguments.language(), environment));
        VrrpLoader.Loaded loaded = loader.load();
        // The parent has already printed the diagnostics to the terminal, so a daemonized child
        // logs them.
        loaded.findings()
                .forEach(
                        child.isPresent()
                                ? finding -> finding.log(LOG)
                                : finding -> err.println(finding.text()));
        if (loaded.config().isEmpty()) {
            err.println("aplomb vrrp: the configuration is refused; nothing was started");
            return FAILED;
        }
        if (arguments.check()) {
            out.println("Configuration file is valid");
            return OK;
        }
        Optional<String> missingCapabilities = missingCapabilities();
        if (missingCapabilities.isPresent()) {
            err.println("aplomb vrrp: " + missingCapabilities.get());
            return FAILED;
        }
        if (child.isEmpty() && !arguments.foreground()) {
            return daemonize();
        }
        return serve(loaded, loader, arguments, child);
    }

    /** Returns a message about missing capabilities, or empty if the process has all it needs. */
    static Optional<String> missingCapabilities() {
        try {
            List<Capability> missing =
                    Capabilities.missing(Capability.CAP_NET_ADMIN, Capability.CAP_NET_RAW);
            if (missing.isEmpty()) {
                return Optional.empty();
            }
            return Optional.of(
                    "a virtual IP needs %s: run as root, or with AmbientCapabilities=%s in the unit"
                            .formatted(joinNames(missing, " and "), joinNames(missing, " ")));
        } catch (IOException unreadable) {
            return Optional.of(
                    "cannot determine this process's capabilities: " + unreadable.getMessage());
        }
    }

    private static String joinNames(List<Capability> capabilities, String separator) {
        return String.join(separator, capabilities.stream().map(Enum::name).toList());
    }

    private int daemonize() {
        try {
            return Daemon.launch().isPresent() ? OK : FAILED;
        } catch (IOException e) {
            err.println("aplomb vrrp: could not go into the background: " + e);
            return FAILED;
        }
    }

    private int serve(
            VrrpLoader.Loaded loaded,
            VrrpLoader loader,
            VrrpArguments arguments,
            Optional<Daemon.Child> child) {
        VrrpServer server =
                new VrrpServer(environment, arguments, loader, signals.get(), proxyFallback.get());
        try {
            boolean stopRequested =
                    server.serve(
                            loaded,
                            _ -> {
                                if (child.isPresent()) {
                                    child.get().ready();
                                }
                            });
            return stopRequested ? OK : FAILED;
        } catch (IOException e) {
            err.println("aplomb vrrp: " + e.getMessage());
            return FAILED;
        } catch (InterruptedException stopRequested) {
            Thread.currentThread().interrupt();
            return FAILED;
        }
    }
}
