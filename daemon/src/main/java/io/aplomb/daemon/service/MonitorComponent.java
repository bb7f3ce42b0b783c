package io.aplomb.daemon.service;

import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.host.control.ControlSocket;
import io.aplomb.host.control.ProcessRegistry;
import io.aplomb.host.events.EventJournal;
import io.aplomb.host.file.NamedFiles;
import io.aplomb.monitoring.cli.EmbeddedMonitor;
import io.aplomb.monitoring.node.NodeAttributes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The monitoring of mon.cf, which runs inside the daemon. */
final class MonitorComponent implements Component {
    private static final String NAME = "mon";

    private final Map<String, String> environment;
    private final NodeAttributes attributes;
    private volatile @Nullable Running running;

    private record Running(
            Path file, EventJournal events, EmbeddedMonitor monitor, ControlSocket socket) {}

    MonitorComponent(Map<String, String> environment, NodeAttributes attributes) {
        this.attributes = attributes;
        this.environment = environment;
    }

    @Override
    public ActionOutcome apply(Path file) throws IOException {
        Running before = running;
        if (before != null && before.file().equals(file)) {
            return before.monitor().service().reload();
        }
        ActionOutcome checked = EmbeddedMonitor.check(file, NamedFiles.read(file));
        if (checked.done()) {
            stop();
            running = start(file);
        }
        return checked;
    }

    private Running start(Path file) throws IOException {
        EventJournal events = EventJournal.open(environment, NAME);
        try {
            EmbeddedMonitor monitor = EmbeddedMonitor.start(file, environment, events, attributes);
            ProcessRegistry.register(environment, NAME, List.of(file));
            return new Running(
                    file,
                    events,
                    monitor,
                    ControlSocket.openHosted(environment, NAME, monitor.service()));
        } catch (IOException | RuntimeException failed) {
            events.close();
            throw failed;
        }
    }

    @Override
    public boolean isRunning() {
        return running != null;
    }

    @Override
    public void stop() throws IOException {
        Running before = running;
        running = null;
        if (before != null) {
            try (var _ = before.events();
                    var _ = before.monitor()) {
                before.socket().close();
            }
        }
    }
}
