package io.aplomb.monitoring.cli;

import io.aplomb.api.platform.Action;
import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.api.platform.MachineStatus.MonitorStatus;
import io.aplomb.host.control.ManagedService;
import io.aplomb.host.control.ProcessStatusReport;
import io.aplomb.monitoring.model.ServiceName;
import io.aplomb.monitoring.node.MonitorNode;
import io.aplomb.monitoring.watch.Input;
import io.aplomb.monitoring.watch.ServiceView;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Adapter that exposes the monitored services on the process's control socket. */
final class MonManagedService implements ManagedService {

    private final MonitorNode node;
    private final MonReload reloader;
    private final List<String> configuration;

    MonManagedService(MonitorNode node, MonReload reloader, Path file) {
        this.node = node;
        this.reloader = reloader;
        this.configuration = List.of(file.toAbsolutePath().toString());
    }

    @Override
    public ProcessStatusReport status() {
        ProcessStatusReport plain = ProcessStatusReport.of("mon", configuration);
        return new ProcessStatusReport(
                plain.component(),
                plain.processId(),
                configuration,
                List.of(),
                List.of(),
                node.views().stream().map(MonManagedService::status).toList());
    }

    private static MonitorStatus status(ServiceView view) {
        return new MonitorStatus(
                view.name().group(),
                view.name().service(),
                view.degraded() ? "degraded" : view.state(),
                view.summary(),
                view.sinceMs(),
                view.acknowledged());
    }

    @Override
    public Optional<ActionOutcome> act(Action action, String author) {
        if (!(action instanceof Action.OfMonitor(String group, String service, var verb))) {
            return Optional.empty();
        }
        ServiceName name = new ServiceName(group, service);
        if (node.config().service(name).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                node.execute(
                        switch (verb) {
                            case ENABLE -> new Input.EnableService(name, true, author);
                            case DISABLE -> new Input.EnableService(name, false, author);
                            case ACKNOWLEDGE -> new Input.Acknowledge(name, author);
                            case TEST -> new Input.TestMonitor(name);
                        }));
    }

    @Override
    public ActionOutcome check(Path file, byte[] bytes) {
        return reloader.check(bytes);
    }

    @Override
    public ActionOutcome reload() {
        return reloader.reload();
    }
}
