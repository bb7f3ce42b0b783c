package io.aplomb.balancer.admin.dynamic;

import io.aplomb.balancer.model.RefusedChangeException;
import io.aplomb.balancer.model.RuntimeParser;
import io.aplomb.balancer.model.Server;
import io.aplomb.balancer.model.ServersFile;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.ServerRuntime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a backend's servers in sync with its {@code servers-file}, on a dedicated virtual thread.
 * New content is applied entirely or not at all, and only after two consecutive polls have returned
 * it, so that a partly written file is ignored.
 */
public final class ServersFileWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ServersFileWatch.class);
    private static final long PERIOD_MS = 500;

    private final ServerChanges changes;
    private final RuntimeParser parser;
    private final BackendRuntime backend;
    private final String path;
    private final CountDownLatch closed = new CountDownLatch(1);

    /** The active lines by server name. */
    private Map<String, String> lines;

    private @Nullable String lastRead;
    private @Nullable String lastProcessed;
    private String lastError = "";

    private ServersFileWatch(ServerChanges changes, BackendRuntime backend, ServersFile file) {
        this.changes = changes;
        this.parser = changes.proxies().config().parser();
        this.backend = backend;
        this.path = file.path();
        this.lines = file.lines();
    }

    /** Starts a watcher for each backend that has a servers file. The caller must close them. */
    public static List<ServersFileWatch> start(ServerChanges changes) {
        List<ServersFileWatch> all = new ArrayList<>();
        for (BackendRuntime backend : changes.proxies().backends()) {
            ServersFile file = backend.part().serversFile();
            if (file != null) {
                ServersFileWatch watch = new ServersFileWatch(changes, backend, file);
                Thread.ofVirtual().name("servers-file " + backend.name()).start(watch::watch);
                all.add(watch);
            }
        }
        return all;
    }

    private void watch() {
        try {
            while (!closed.await(PERIOD_MS, TimeUnit.MILLISECONDS)) {
                poll();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void poll() {
        try {
            String text = parser.text(path);
            boolean stable = text.equals(lastRead);
            lastRead = text;
            if (stable && !text.equals(lastProcessed)) {
                lastProcessed = text;
                lastError = "";
                synchronized (changes.proxies()) {
                    apply(read(text));
                }
            }
        } catch (RefusedChangeException refused) {
            if (!refused.reason().equals(lastError)) {
                lastError = refused.reason();
                LOG.warn(
                        "{} cannot be used, the servers of {} stay: {}",
                        path,
                        backend.name(),
                        lastError.strip());
            }
        }
    }

    private List<ServersFile.Entry> read(String text) throws RefusedChangeException {
        Set<Integer> taken = ServerChanges.ids(backend);
        return parser.servers(
                backend.name(),
                text,
                name -> {
                    ServerRuntime known = backend.server(name);
                    return known == null ? ServerChanges.freeId(taken) : known.id();
                });
    }

    private void apply(List<ServersFile.Entry> entries) throws RefusedChangeException {
        Map<String, String> next = new HashMap<>();
        Set<Integer> ids = new HashSet<>();
        List<ServerChanges.Prepared> added = new ArrayList<>();
        for (ServersFile.Entry entry : entries) {
            Server server = entry.server();
            boolean runs = backend.server(server.name()) != null;
            if (next.put(server.name(), entry.line()) != null
                    || !ids.add(server.id())
                    || (runs && !lines.containsKey(server.name()))) {
                throw new RefusedChangeException(
                        "%s: another server has the name or the id of '%s'"
                                .formatted(server.position(), server.name()));
            }
            if (!runs || !entry.line().equals(lines.get(server.name()))) {
                added.add(changes.prepare(backend, server));
            }
        }
        List<ServerRuntime> removed = new ArrayList<>();
        for (ServerRuntime server : backend.servers()) {
            String line = lines.get(server.name());
            if (line != null && !line.equals(next.get(server.name()))) {
                changes.checkUnreferenced(server);
                if (!next.containsKey(server.name())) {
                    removed.add(server);
                }
            }
        }
        // Add before removing, so that the backend is never left without a server.
        added.forEach(server -> changes.install(backend, server, false));
        removed.forEach(changes::retire);
        if (!next.equals(lines)) {
            LOG.info("{}: {} servers new or changed, {} gone", path, added.size(), removed.size());
        }
        lines = next;
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
