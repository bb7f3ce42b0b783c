package io.aplomb.vip.cli;

import io.aplomb.api.event.EventKind;
import io.aplomb.host.control.ControlSocket;
import io.aplomb.host.control.ManagedService;
import io.aplomb.host.control.ProcessRegistry;
import io.aplomb.host.events.EventJournal;
import io.aplomb.host.process.PidFile;
import io.aplomb.host.process.ProcessSignals;
import io.aplomb.vip.model.VrrpConfig;
import io.aplomb.vip.node.GlobalScripts;
import io.aplomb.vip.node.VrrpNode;
import io.aplomb.vip.virtualserver.Layer4Node;
import io.aplomb.vip.virtualserver.Layer4Plan;
import io.aplomb.vip.virtualserver.ServerTables;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the virtual IPs and virtual servers of a valid configuration, with their sockets, until it
 * is asked to stop.
 *
 * @param requests the requests to handle
 * @param proxyFallback serves the virtual servers that the kernel cannot balance
 */
record VrrpServer(
        Map<String, String> environment,
        VrrpArguments arguments,
        VrrpLoader loader,
        ProcessSignals requests,
        ServerTables proxyFallback) {
    private static final Logger LOG = LoggerFactory.getLogger("aplomb.vrrp");
    private static final String NAME = "aplomb vrrp";

    /** Receiver of the notice that everything has started. */
    interface Listener {
        void started(ManagedService service) throws IOException;
    }

    /**
     * Serves on the calling thread.
     *
     * @return true if a request has stopped it, and false if a failure has
     * @throws IOException if it cannot start
     */
    boolean serve(VrrpLoader.Loaded loaded, Listener listener)
            throws IOException, InterruptedException {
        VrrpConfig config = loaded.config().orElseThrow();
        // Start the virtual servers before the addresses are added, and stop them after the
        // addresses are removed.
        try (EventJournal events = EventJournal.open(environment, "vrrp");
                GlobalScripts scripts = GlobalScripts.start(config.global());
                Layer4Node layer4 =
                        Layer4Node.start(config, layer4Plan(loaded), proxyFallback, events);
                VrrpNode node = VrrpNode.start(config, arguments.watchedProxy(), events)) {
            VrrpReports reports = new VrrpReports(node, layer4, temporaryDirectory());
            VrrpController controller =
                    new VrrpController(node, layer4, scripts, loader, requests, reports);
            ProcessRegistry.register(environment, "vrrp", List.of(arguments.file()));
            VrrpManagedService service = new VrrpManagedService(node, controller, arguments.file());
            try (var _ = openSocket(reports);
                    var _ = ControlSocket.open(environment, "vrrp", service);
                    var _ = openMetrics(reports)) {
                node.onEnd(() -> requests.request(ProcessSignals.Request.ENDED));
                for (Path file : arguments.pidFiles()) {
                    PidFile.write(file);
                }
                listener.started(service);
                events.emit(EventKind.PROCESS_STARTED, NAME, "");
                boolean stopRequested = controller.handleRequests();
                for (Path file : arguments.pidFiles()) {
                    PidFile.remove(file);
                }
                if (stopRequested) {
                    events.emit(EventKind.PROCESS_STOPPED, NAME, "");
                }
                return stopRequested;
            }
        }
    }

    /** Plans again after a startup script, which may have loaded kernel modules. */
    private Layer4Plan layer4Plan(VrrpLoader.Loaded loaded) {
        VrrpConfig config = loaded.config().orElseThrow();
        return config.global().startupScript() == null ? loaded.layer4() : loader.layer4(config);
    }

    /** Returns the directory for dump files, the same one that keepalived uses. */
    private Path temporaryDirectory() {
        return Path.of(environment.getOrDefault("TMPDIR", "/tmp"));
    }

    /** Opens the status socket. A failure only disables {@code --show} and is not fatal. */
    private Closeable openSocket(VrrpReports reports) {
        try {
            return ReportSocket.open(arguments.socketPath(), reports);
        } catch (IOException e) {
            LOG.warn("--show will not be answered: {}", e.getMessage());
            return () -> {};
        }
    }

    private Closeable openMetrics(VrrpReports reports) throws IOException {
        if (arguments.metrics().isEmpty()) {
            return () -> {};
        }
        return MetricsPage.open(arguments.metrics().get(), reports);
    }
}
