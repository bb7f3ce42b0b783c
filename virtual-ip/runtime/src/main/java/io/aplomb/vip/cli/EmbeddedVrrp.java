package io.aplomb.vip.cli;

import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.host.control.ManagedService;
import io.aplomb.host.process.ProcessSignals;
import io.aplomb.host.text.MessageLanguage;
import io.aplomb.vip.virtualserver.ServerTables;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The virtual IPs and virtual servers of one keepalived.conf, running inside another program. It
 * behaves like {@code aplomb vrrp} with default options, but handles no signals. Its threads belong
 * to the group of the thread that starts it. Thread-safe.
 */
public final class EmbeddedVrrp {
    private static final Logger LOG = LoggerFactory.getLogger("aplomb.vrrp");

    private final ProcessSignals requests = ProcessSignals.detached();
    private final CompletableFuture<ManagedService> service = new CompletableFuture<>();
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

    private EmbeddedVrrp() {}

    /** Validates a file, and that this process has the capabilities to run it. Changes nothing. */
    public static ActionOutcome check(Path file, byte[] content, Map<String, String> environment) {
        ActionOutcome parsed = loader(file, environment).load(file, content).outcome();
        Optional<String> missing = VrrpRun.missingCapabilities();
        return parsed.done() && missing.isPresent()
                ? new ActionOutcome(false, missing.get())
                : parsed;
    }

    private static VrrpLoader loader(Path file, Map<String, String> environment) {
        return new VrrpLoader(
                VrrpArguments.of(file), MessageLanguage.isFrench(Optional.empty(), environment));
    }

    /**
     * Starts the virtual routers.
     *
     * @param file an absolute path
     * @param environment locates the event journal and the control socket
     * @throws IOException if the file is invalid or the kernel refuses; the message is suitable for
     *     the operator
     */
    public static EmbeddedVrrp start(Path file, Map<String, String> environment)
            throws IOException {
        VrrpLoader loader = loader(file, environment);
        VrrpLoader.Loaded loaded = loader.load();
        if (loaded.config().isEmpty()) {
            throw new IOException(loaded.outcome().text());
        }
        EmbeddedVrrp vrrp = new EmbeddedVrrp();
        VrrpServer server =
                new VrrpServer(
                        environment,
                        VrrpArguments.of(file),
                        loader,
                        vrrp.requests,
                        new NoFallback());
        Thread.ofPlatform().name("vrrp-control").start(() -> vrrp.run(server, loaded));
        try {
            vrrp.service.join();
        } catch (CompletionException failed) {
            throw new IOException(vrrp.service.exceptionNow().getMessage(), failed);
        }
        return vrrp;
    }

    private void run(VrrpServer server, VrrpLoader.Loaded loaded) {
        boolean requested = false;
        try {
            requested = server.serve(loaded, service::complete);
        } catch (IOException | InterruptedException | RuntimeException failed) {
            LOG.error("the virtual IPs have stopped: {}", failed.toString());
            service.completeExceptionally(failed);
        } finally {
            service.completeExceptionally(new IOException("the virtual IPs did not start"));
            ended.complete(requested);
        }
    }

    /** Returns the operations on the running virtual IPs. */
    public ManagedService service() {
        return service.join();
    }

    /**
     * Returns a future that completes once all addresses are released: with true after {@link
     * #stop}, and with false after a failure.
     */
    public CompletableFuture<Boolean> ended() {
        return ended.copy();
    }

    /** Resigns, removes the addresses and waits for the stop scripts. */
    public void stop() {
        requests.request(ProcessSignals.Request.STOP);
        ended.join();
    }

    /** The proxy of {@code --lvs-fallback}. The default policy does not use it. */
    private static final class NoFallback implements ServerTables {
        @Override
        public void serve(List<Served> all) throws IOException {
            if (!all.isEmpty()) {
                throw new IOException("only the kernel can balance virtual servers here");
            }
        }

        @Override
        public void clear(List<ServerTables> successors) {}

        @Override
        public void close() {}
    }
}
