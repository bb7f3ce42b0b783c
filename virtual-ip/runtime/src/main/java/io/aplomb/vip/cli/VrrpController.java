package io.aplomb.vip.cli;

import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.host.process.ProcessSignals;
import io.aplomb.vip.node.GlobalScripts;
import io.aplomb.vip.node.VrrpNode;
import io.aplomb.vip.virtualserver.Layer4Node;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Controller that applies signal and reload requests to the running virtual IPs and virtual
 * servers, one at a time.
 */
final class VrrpController {

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.vrrp");

    /** Reload timeout, which allows for tracking scripts that are slow to stop. */
    private static final int RELOAD_TIMEOUT_S = 25;

    private final VrrpNode node;
    private final Layer4Node layer4;
    private final GlobalScripts scripts;
    private final VrrpLoader loader;
    private final ProcessSignals requests;
    private final VrrpReports reports;

    /** Callers that are waiting for the result of a reload. */
    private final Queue<CompletableFuture<ActionOutcome>> waiting = new ConcurrentLinkedQueue<>();

    VrrpController(
            VrrpNode node,
            Layer4Node layer4,
            GlobalScripts scripts,
            VrrpLoader loader,
            ProcessSignals requests,
            VrrpReports reports) {
        this.node = node;
        this.layer4 = layer4;
        this.scripts = scripts;
        this.loader = loader;
        this.requests = requests;
        this.reports = reports;
    }

    /**
     * Handles requests until shutdown. Returns true if shutdown was requested and false if a
     * failure caused it.
     */
    boolean handleRequests() throws InterruptedException {
        while (true) {
            switch (requests.take()) {
                case STOP -> {
                    return true;
                }
                case ENDED -> {
                    return false;
                }
                case RELOAD -> reload();
                case WRITE_DATA -> write(reports::writeData);
                case WRITE_STATISTICS -> write(reports::writeStatistics);
                // These requests do not apply to virtual IPs.
                case DETACH, DRAIN, PAUSE, RESUME, REOPEN, UPGRADE, SUSPEND -> {}
            }
        }
    }

    /** Action that writes a file and returns its path. */
    private interface DumpWriter {
        Path write() throws IOException;
    }

    private static void write(DumpWriter writer) {
        try {
            LOG.info("{} written", writer.write());
        } catch (IOException e) {
            LOG.error("cannot write the requested dump file: {}", e.toString());
        }
    }

    /**
     * Requests a reload, as a signal does, and waits for the result. Must not be called on the
     * controller's thread.
     *
     * @throws IOException if it times out
     */
    ActionOutcome requestReload() throws IOException {
        CompletableFuture<ActionOutcome> outcome = new CompletableFuture<>();
        waiting.add(outcome);
        requests.request(ProcessSignals.Request.RELOAD);
        try {
            return outcome.get(RELOAD_TIMEOUT_S, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("the reload is still in progress", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for the reload", e);
        }
    }

    private void reload() {
        List<CompletableFuture<ActionOutcome>> waiters = new ArrayList<>();
        for (var next = waiting.poll(); next != null; next = waiting.poll()) {
            waiters.add(next);
        }
        ActionOutcome outcome = applyReload();
        waiters.forEach(each -> each.complete(outcome));
    }

    /** Validates the configuration with the content of one file replaced. Thread-safe. */
    ActionOutcome check(Path file, byte[] bytes) {
        return loader.load(file, bytes).outcome();
    }

    /**
     * Reloads the configuration. Any validation error leaves the running configuration unchanged.
     */
    private ActionOutcome applyReload() {
        VrrpLoader.Loaded loaded = loader.load();
        loaded.findings().forEach(finding -> finding.log(LOG));
        String findings = loaded.outcome().text();
        if (loaded.config().isEmpty()) {
            LOG.error("new configuration refused, the running one stays");
            return new ActionOutcome(false, findings);
        }
        try {
            scripts.reload(loaded.config().get().global());
            layer4.reload(loaded.config().get(), loaded.layer4());
            node.reload(loaded.config().get());
            LOG.info("configuration reloaded");
            return new ActionOutcome(
                    true, findings.isEmpty() ? "the configuration is in force" : findings);
        } catch (IOException e) {
            LOG.error("cannot apply the new configuration: {}", e.getMessage());
            return new ActionOutcome(false, "not applied: " + e.getMessage());
        }
    }
}
