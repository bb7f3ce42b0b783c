package io.aplomb.monitoring.cli;

import io.aplomb.api.platform.Action;
import io.aplomb.api.platform.MachinePart.MonitorPart;
import io.aplomb.api.platform.Outcome;
import io.aplomb.host.control.Attendant;
import io.aplomb.host.control.ProcessPart;
import io.aplomb.monitoring.model.ServiceName;
import io.aplomb.monitoring.node.MonitorNode;
import io.aplomb.monitoring.watch.Input;
import io.aplomb.monitoring.watch.ServiceView;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Adapter that exposes the monitored services on the process's control socket. */
final class MonAttendant implements Attendant {

    private final MonitorNode node;
    private final MonReload steering;
    private final List<String> configuration;

    MonAttendant(MonitorNode node, MonReload steering, Path file) {
        this.node = node;
        this.steering = steering;
        this.configuration = List.of(file.toAbsolutePath().toString());
    }

    @Override
    public ProcessPart part() {
        ProcessPart plain = ProcessPart.of("mon", configuration);
        return new ProcessPart(
                plain.component(),
                plain.processId(),
                configuration,
                List.of(),
                List.of(),
                node.views().stream().map(MonAttendant::part).toList());
    }

    private static MonitorPart part(ServiceView view) {
        return new MonitorPart(
                view.name().group(),
                view.name().service(),
                view.degraded() ? "degraded" : view.state(),
                view.summary(),
                view.sinceMs(),
                view.acknowledged());
    }

    @Override
    public Optional<Outcome> act(Action action, String author) {
        if (!(action instanceof Action.OfMonitor(String group, String service, var verb))) {
            return Optional.empty();
        }
        ServiceName name = new ServiceName(group, service);
        if (node.config().service(name).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                node.say(
                        switch (verb) {
                            case ENABLE -> new Input.EnableService(name, true, author);
                            case DISABLE -> new Input.EnableService(name, false, author);
                            case ACKNOWLEDGE -> new Input.Acknowledge(name, author);
                            case TEST -> new Input.TestMonitor(name);
                        }));
    }

    @Override
    public Outcome check(Path file, byte[] octets) {
        return steering.check(octets);
    }

    @Override
    public Outcome reload() {
        return steering.reload();
    }
}
