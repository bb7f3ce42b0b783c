package io.aplomb.vip.cli;

import io.aplomb.api.platform.Outcome;
import io.aplomb.host.process.ProcessSignals;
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
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The running virtual IPs and virtual servers, and what signals ask of them, one request at a time.
 */
final class VrrpSteering {

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.vrrp");

    /** Watched scripts may be slow to end. */
    private static final int RELOAD_S = 25;

    private final VrrpNode node;
    private final Layer4Node layer4;
    private final VrrpLoader loader;
    private final ProcessSignals requests;
    private final Reports reports;

    /** Those who asked for a reload and wait for what comes of it. */
    private final Queue<CompletableFuture<Outcome>> waiting = new ConcurrentLinkedQueue<>();

    VrrpSteering(
            VrrpNode node,
            Layer4Node layer4,
            VrrpLoader loader,
            ProcessSignals requests,
            Reports reports) {
        this.node = node;
        this.layer4 = layer4;
        this.loader = loader;
        this.requests = requests;
        this.reports = reports;
    }

    /** Blocks until the end; whether somebody asked for it, or else a fault brought it. */
    boolean untilEnd() throws InterruptedException {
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
                // What no signal asks of virtual IPs.
                case DRAIN, PAUSE, RESUME -> {}
            }
        }
    }

    /** Something that writes a file and answers where. */
    private interface Writing {
        Path write() throws IOException;
    }

    private static void write(Writing writing) {
        try {
            LOG.info("{} written", writing.write());
        } catch (IOException refused) {
            LOG.error("cannot write what the signal asks for: {}", refused.toString());
        }
    }

    /**
     * A reload as by a signal, and what came of it. From any thread but the one that steers.
     *
     * @throws IOException when it takes too long
     */
    Outcome reloadFor() throws IOException {
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        waiting.add(outcome);
        requests.request(ProcessSignals.Request.RELOAD);
        try {
            return outcome.get(RELOAD_S, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException late) {
            throw new IOException("the configuration is still being taken up", late);
        } catch (InterruptedException gone) {
            Thread.currentThread().interrupt();
            throw new IOException("nobody waits any more", gone);
        }
    }

    private void reload() {
        List<CompletableFuture<Outcome>> asked = new ArrayList<>();
        for (var next = waiting.poll(); next != null; next = waiting.poll()) {
            asked.add(next);
        }
        Outcome outcome = reloaded();
        asked.forEach(each -> each.complete(outcome));
    }

    /** What a reload would say to other octets in a file. Any thread. */
    Outcome check(Path file, byte[] octets) {
        VrrpLoader.Loaded loaded = loader.load(file, octets);
        return new Outcome(loaded.config().isPresent(), findings(loaded));
    }

    private static String findings(VrrpLoader.Loaded loaded) {
        return loaded.findings().stream()
                .map(VrrpLoader.Finding::text)
                .collect(Collectors.joining("\n"));
    }

    /** All or nothing: one error anywhere, and everything stays as it is. */
    private Outcome reloaded() {
        VrrpLoader.Loaded loaded = loader.load();
        loaded.findings().forEach(finding -> finding.log(LOG));
        String findings = findings(loaded);
        if (loaded.config().isEmpty()) {
            LOG.error("new configuration refused, the running one stays");
            return new Outcome(false, findings);
        }
        try {
            layer4.reload(loaded.config().get(), loaded.layer4());
            node.reload(loaded.config().get());
            LOG.info("configuration reloaded");
            return new Outcome(
                    true, findings.isEmpty() ? "the configuration is in force" : findings);
        } catch (IOException refused) {
            LOG.error("new configuration not taken: {}", refused.getMessage());
            return new Outcome(false, "not taken: " + refused.getMessage());
        }
    }
}
