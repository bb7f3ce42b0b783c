package io.aplomb.vip.cli;

import io.aplomb.api.platform.Action;
import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.host.control.ManagedService;
import io.aplomb.host.control.ProcessStatusReport;
import io.aplomb.host.file.ConfigurationCheck;
import io.aplomb.vip.node.HandOver;
import io.aplomb.vip.node.VrrpNode;
import io.aplomb.vip.report.VirtualIpStatuses;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Adapter that exposes the virtual IPs on the process's control socket. */
final class VrrpManagedService implements ManagedService {

    private final VrrpNode node;
    private final VrrpController controller;
    private final List<String> configuration;

    VrrpManagedService(VrrpNode node, VrrpController controller, Path file) {
        this.node = node;
        this.controller = controller;
        this.configuration = List.of(file.toAbsolutePath().toString());
    }

    @Override
    public ProcessStatusReport status() throws IOException {
        ProcessStatusReport plain = ProcessStatusReport.of("vrrp", configuration);
        return new ProcessStatusReport(
                plain.component(),
                plain.processId(),
                configuration,
                List.of(),
                VirtualIpStatuses.of(node.report()),
                List.of());
    }

    @Override
    public Optional<ActionOutcome> act(Action action, String author) throws IOException {
        return action instanceof Action.HandOver(String name)
                ? node.handOver(name).map(result -> outcome(name, result))
                : Optional.empty();
    }

    private static ActionOutcome outcome(String name, HandOver handOver) {
        long tookMs = TimeUnit.NANOSECONDS.toMillis(handOver.tookNs());
        return switch (handOver.result()) {
            case DONE ->
                    new ActionOutcome(
                            true,
                            "%s has %s after %d ms, and keeps it until it fails or hands it over"
                                    .formatted(handOver.successor(), name, tookMs));
            case NOBODY ->
                    new ActionOutcome(
                            false,
                            ("no other machine took %s within %d ms, so it is back here: is"
                                                    + " another machine's")
                                            .formatted(name, tookMs)
                                    + " aplomb vrrp or keepalived running, and not in FAULT?");
            case FAULT ->
                    new ActionOutcome(
                            true,
                            "%s was released and cannot return to this machine: see aplomb vrrp --show"
                                    .formatted(name));
            case UNKNOWN ->
                    new ActionOutcome(
                            true,
                            "%s was released; no other machine has announced it yet"
                                    .formatted(name));
        };
    }

    @Override
    public ActionOutcome reload() throws IOException {
        return controller.requestReload();
    }

    @Override
    public ActionOutcome check(Path file, byte[] bytes) {
        return ConfigurationCheck.run(List.of(file), () -> controller.check(file, bytes));
    }
}
