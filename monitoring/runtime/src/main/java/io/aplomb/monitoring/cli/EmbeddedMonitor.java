package io.aplomb.monitoring.cli;

import io.aplomb.api.event.EventSink;
import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.host.control.ManagedService;
import io.aplomb.host.events.EventJournal;
import io.aplomb.monitoring.model.MonitorConfig;
import io.aplomb.monitoring.node.MonitorFiles;
import io.aplomb.monitoring.node.MonitorNode;
import io.aplomb.monitoring.node.NodeAttributes;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/**
 * The monitoring of one mon.cf, running inside another program. It behaves like {@code aplomb mon}
 * with default options and answers {@code aplomb moncmd}, but handles no signals, writes no PID
 * file and opens no control socket. Thread-safe.
 */
public final class EmbeddedMonitor implements Closeable {
    private final MonitorFiles files;
    private final MonitorNode node;
    private final ManagedService service;
    private final Closeable commands;

    private EmbeddedMonitor(
            MonitorFiles files, MonitorNode node, ManagedService service, Closeable commands) {
        this.files = files;
        this.node = node;
        this.service = service;
        this.commands = commands;
    }

    /** Validates the content of a file. Changes nothing. */
    public static ActionOutcome check(Path file, byte[] content) {
        return MonReload.check(loader(file), content);
    }

    private static MonLoader loader(Path file) {
        return new MonLoader(file, new MonOverrides(MonOptions.none()));
    }

    /**
     * Starts monitoring.
     *
     * @param environment locates the state directory and names the machine
     * @throws IOException if the file is invalid, or if the state directory or the trap port is in
     *     use
     */
    public static EmbeddedMonitor start(
            Path file, Map<String, String> environment, EventSink events, NodeAttributes attributes)
            throws IOException {
        MonLoader loader = loader(file);
        MonitorConfig config = load(loader);
        Path directory = MonitorStateDirectory.of(environment);
        MonitorFiles files = MonitorFiles.open(directory);
        MonitorNode node = null;
        try {
            node =
                    MonitorNode.start(
                            config, files, events, EventJournal.nodeName(environment), attributes);
            MonReload reload = new MonReload(loader, node);
            var commands = MoncmdRun.serve(directory, new MonCommandRunner(node, reload));
            return new EmbeddedMonitor(
                    files, node, new MonManagedService(node, reload, file), commands::close);
        } catch (IOException | RuntimeException failed) {
            try (files;
                    var _ = node) {
                throw failed;
            }
        }
    }

    private static MonitorConfig load(MonLoader loader) throws IOException {
        try {
            MonLoader.Loaded loaded = loader.load();
            return loaded.config().orElseThrow(() -> new IOException(loaded.text()));
        } catch (MonOptions.UsageException impossible) {
            throw new AssertionError("there are no options", impossible);
        }
    }

    /** Returns the operations on the running monitoring. */
    public ManagedService service() {
        return service;
    }

    /** Stops monitoring, after the pending alerts have been delivered. */
    @Override
    public void close() throws IOException {
        try (files;
                node) {
            commands.close();
        }
    }
}
