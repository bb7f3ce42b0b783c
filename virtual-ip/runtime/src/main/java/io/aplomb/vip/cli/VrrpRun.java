package io.aplomb.vip.cli;

import io.aplomb.api.event.EventKind;
import io.aplomb.host.control.Desk;
import io.aplomb.host.events.EventJournal;
import io.aplomb.host.process.Daemon;
import io.aplomb.host.process.PidFile;
import io.aplomb.host.process.ProcessSignals;
import io.aplomb.host.text.SpokenLanguage;
import io.aplomb.linux.Capabilities;
import io.aplomb.linux.Capabilities.Capability;
import io.aplomb.vip.cli.VrrpArguments.UsageException;
import io.aplomb.vip.model.VrrpConfig;
import io.aplomb.vip.node.VrrpNode;
import io.aplomb.vip.virtualserver.Layer4Node;
import io.aplomb.vip.virtualserver.ServerTables;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The command {@code aplomb vrrp}. Blocks the calling thread. Exits with 0 after a successful check or an orderly shutdown, and with 1 otherwise. */
public final class VrrpRun {

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.vrrp");
    private static final int OK = 0;
    private static final int FAILED = 1;

    private final Map<String, String> environment;
    private final Supplier<ProcessSignals> signals;
    private final Supplier<ServerTables> proxyFallback;
    private final PrintStream out;
    private final PrintStream err;

    /** Creates the command. @param signals installs the process's signal handlers; called once, before anything is opened */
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
    public int run(List<String> words) {
        try {
            VrrpArguments arguments = VrrpArguments.parse(words);
            if (arguments.help()) {
                out.println(VrrpUsage.text());
                return OK;
            }
            if (arguments.signal().isPresent()) {
                out.println(SignalNumber.of(arguments.signal().get()));
                return OK;
            }
            return arguments.show() ? show(arguments) : run(arguments);
        } catch (UsageException wrong) {
            err.println("aplomb vrrp: " + wrong.getMessage());
            err.println(VrrpUsage.text());
            return FAILED;
        }
    }

    private int show(VrrpArguments arguments) {
        Path socket = arguments.socketPath();
        try {
            out.print(ReportSocket.ask(socket, arguments.json() ? "json" : "text"));
            out.flush();
            return OK;
        } catch (IOException refused) {
            err.println(
                    "aplomb vrrp: nothing answers at %s: %s; name it with --socket, or with the pid"
                                    .formatted(socket, refused.getMessage())
                            + " file (-p) that the process has");
            return FAILED;
        }
    }

    private int run(VrrpArguments arguments) {
        Optional<Daemon.Child> child = Daemon.child(environment);
        arguments.log().apply(child.isPresent());
        VrrpLoader loader =
                new VrrpLoader(
                        arguments, SpokenLanguage.isFrench(arguments.language(), environment));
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
        Optional<String> lacking = lacking();
        if (lacking.isPresent()) {
            err.println("aplomb vrrp: " + lacking.get());
            return FAILED;
        }
        if (child.isEmpty() && !arguments.foreground()) {
            return daemonize();
        }
        return serve(loaded, loader, arguments, child);
    }

    /** Returns a message about missing capabilities, or empty if the process has all it needs. */
    private static Optional<String> lacking() {
        try {
            List<Capability> missing =
                    Capabilities.missing(Capability.CAP_NET_ADMIN, Capability.CAP_NET_RAW);
            if (missing.isEmpty()) {
                return Optional.empty();
            }
            return Optional.of(
                    "a virtual IP needs %s: run as root, or with AmbientCapabilities=%s in the unit"
                            .formatted(words(missing, " and "), words(missing, " ")));
        } catch (IOException unreadable) {
            return Optional.of("cannot determine this process's capabilities: " + unreadable.getMessage());
        }
    }

    private static String words(List<Capability> capabilities, String between) {
        return String.join(between, capabilities.stream().map(Enum::name).toList());
    }

    private int daemonize() {
        try {
            return switch (Daemon.launch()) {
                case Daemon.Outcome.Ready _ -> OK;
                case Daemon.Outcome.Failed(String reason) -> {
                    if (!reason.isEmpty()) {
                        err.println("aplomb vrrp: " + reason);
                    }
                    yield FAILED;
                }
            };
        } catch (IOException refused) {
            err.println("aplomb vrrp: could not go into the background: " + refused);
            return FAILED;
        }
    }

    private int serve(
            VrrpLoader.Loaded loaded,
            VrrpLoader loader,
            VrrpArguments arguments,
            Optional<Daemon.Child> child) {
        ProcessSignals requests = signals.get();
        VrrpConfig config = loaded.config().orElseThrow();
        // Start the virtual servers before the addresses are added, and stop them after the
        // addresses are removed.
        try (EventJournal events = EventJournal.open(environment, "vrrp");
                Layer4Node layer4 =
                        Layer4Node.start(config, loaded.layer4(), proxyFallback.get(), events);
                VrrpNode node = VrrpNode.start(config, arguments.watchedProxy(), events)) {
            Reports reports = new Reports(node, layer4, temporaryFolder());
            VrrpSteering steering = new VrrpSteering(node, layer4, loader, requests, reports);
            VrrpAttendant attendant = new VrrpAttendant(node, steering, arguments.file());
            try (var _ = openSocket(arguments, reports);
                    var _ = Desk.open(environment, "vrrp", attendant);
                    var _ = openMetrics(arguments, reports)) {
                node.onEnd(() -> requests.request(ProcessSignals.Request.ENDED));
                for (Path file : arguments.pidFiles()) {
                    PidFile.write(file);
                }
                if (child.isPresent()) {
                    child.get().ready();
                }
                events.tell(EventKind.PROCESS_STARTED, "aplomb vrrp", "");
                boolean asked = steering.untilEnd();
                for (Path file : arguments.pidFiles()) {
                    PidFile.remove(file);
                }
                if (asked) {
                    events.tell(EventKind.PROCESS_STOPPED, "aplomb vrrp", "");
                }
                return asked ? OK : FAILED;
            }
        } catch (IOException refused) {
            err.println("aplomb vrrp: " + refused.getMessage());
            return FAILED;
        } catch (InterruptedException asked) {
            Thread.currentThread().interrupt();
            return FAILED;
        }
    }

    /** Returns the directory for dump files, the same one that keepalived uses. */
    private Path temporaryFolder() {
        return Path.of(environment.getOrDefault("TMPDIR", "/tmp"));
    }

    /** Opens the status socket. A failure only disables {@code --show} and is not fatal. */
    private static Closeable openSocket(VrrpArguments arguments, Reports reports) {
        try {
            return ReportSocket.open(arguments.socketPath(), reports);
        } catch (IOException refused) {
            LOG.warn("--show will not be answered: {}", refused.getMessage());
            return () -> {};
        }
    }

    private static Closeable openMetrics(VrrpArguments arguments, Reports reports)
            throws IOException {
        if (arguments.metrics().isEmpty()) {
            return () -> {};
        }
        return MetricsPage.open(arguments.metrics().get(), reports);
    }
}
