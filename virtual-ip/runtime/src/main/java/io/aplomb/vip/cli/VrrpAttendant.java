package io.aplomb.vip.cli;

import io.aplomb.api.platform.Action;
import io.aplomb.api.platform.Outcome;
import io.aplomb.host.control.Attendant;
import io.aplomb.host.control.ProcessPart;
import io.aplomb.vip.node.HandOver;
import io.aplomb.vip.node.VrrpNode;
import io.aplomb.vip.report.VirtualIpParts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Adapter that exposes the virtual IPs on the process's control socket. */
final class VrrpAttendant implements Attendant {

    private final VrrpNode node;
    private final VrrpSteering steering;
    private final List<String> configuration;

    VrrpAttendant(VrrpNode node, VrrpSteering steering, Path file) {
        this.node = node;
        this.steering = steering;
        this.configuration = List.of(file.toAbsolutePath().toString());
    }

    @Override
    public ProcessPart part() throws IOException {
        ProcessPart plain = ProcessPart.of("vrrp", configuration);
        return new ProcessPart(
                plain.component(),
                plain.processId(),
                configuration,
                List.of(),
                VirtualIpParts.of(node.report()),
                List.of());
    }

    @Override
    public Optional<Outcome> act(Action action, String author) throws IOException {
        return action instanceof Action.HandOver(String name)
                ? node.handOver(name).map(result -> outcome(name, result))
                : Optional.empty();
    }

    private static Outcome outcome(String name, HandOver handOver) {
        long tookMs = TimeUnit.NANOSECONDS.toMillis(handOver.tookNs());
        return switch (handOver.result()) {
            case DONE ->
                    new Outcome(
                            true,
                            "%s has %s after %d ms, and keeps it until it fails or hands it over"
                                    .formatted(handOver.successor(), name, tookMs));
            case NOBODY ->
                    new Outcome(
                            false,
                            ("no other machine took %s within %d ms, so it is back here: is"
 + " another machine's")
                                            .formatted(name, tookMs)
                                    + " aplomb vrrp or keepalived running, and not in FAULT?");
            case FAULT ->
                    new Outcome(
                            true,
                            "%s was released and cannot return to this machine: see aplomb vrrp --show"
                                    .formatted(name));
            case UNKNOWN ->
                    new Outcome(
                            true,
                            "%s was released; no other machine has announced it yet".formatted(name));
        };
    }

    @Override
    public Outcome reload() throws IOException {
        return steering.reloadFor();
    }

    @Override
    public Outcome check(Path file, byte[] octets) {
        return steering.check(file, octets);
    }
}
