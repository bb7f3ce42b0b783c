package io.aplomb.platform.history;

import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.model.SafetySettings;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.monitoring.availability.AvailabilityObjective;
import io.aplomb.monitoring.availability.LedgerLine;
import io.aplomb.monitoring.model.ServiceName;
import io.aplomb.monitoring.watch.AvailabilityState;
import io.aplomb.platform.alarm.AlarmPolicy;
import io.aplomb.platform.node.StatusService;
import io.aplomb.platform.operations.AlarmService;
import io.aplomb.platform.usage.Availability;
import io.aplomb.platform.usage.Observation;
import io.aplomb.platform.usage.Span;
import io.aplomb.sites.node.SiteStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The observer of the applications' availability, in this machine's copy of the cluster's state.
 * Thread-safe.
 */
final class AvailabilityMeter {
    private final Recorder recorder;
    private @Nullable Observation last;

    AvailabilityMeter(Recorder recorder) {
        this.recorder = recorder;
    }

    /** Observes if a route or a machine has changed, which most commits do not. */
    synchronized void follow(ClusterNode node) throws IOException {
        ClusterState state = node.state();
        if (last == null
                || last.routes().lastEpoch() != state.routes().lastEpoch()
                || !last.present().equals(present(state))) {
            observe(node);
        }
    }

    synchronized void observe(ClusterNode node) throws IOException {
        long nowMs = System.currentTimeMillis();
        ClusterState state = node.state();
        boolean isActive =
                new SiteStore(node).find().map(site -> site.step().holdsTicket()).orElse(true);
        Observation now =
                new Observation(
                        nowMs,
                        node.view().hasQuorum(),
                        present(state),
                        SafetySettings.of(state.cib()).settings().silenceMs(),
                        state.routes(),
                        isActive ? StatusService.service(state, "").applications() : List.of(),
                        AlarmService.read(state).alarms());
        List<Span> spans = last == null ? List.of() : now.since(last);
        last = now;
        recorder.record(usage -> spans.forEach(usage::add));
    }

    private static Set<String> present(ClusterState state) {
        return state.sessions().entrySet().stream()
                .filter(each -> each.getValue().up() && !each.getValue().revoked())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /**
     * Returns the periods of some applications as a ledger, which {@code aplomb availability} and
     * the console read.
     */
    static String ledger(List<Availability> applications) {
        List<LedgerLine> lines = new ArrayList<>();
        for (Availability each : applications) {
            ServiceName name = new ServiceName("platform", each.application());
            lines.add(
                    new LedgerLine.ObjectiveSet(
                            each.periods().getFirst().fromMs(),
                            name,
                            new AvailabilityObjective("platform", 0, AlarmPolicy.RAISE_DELAY_MS)));
            for (Span period : each.periods()) {
                AvailabilityState state =
                        switch (period.state()) {
                            case UP -> AvailabilityState.UP;
                            case DOWN, NO_QUORUM -> AvailabilityState.DOWN;
                            case PLANNED -> AvailabilityState.PLANNED;
                        };
                lines.add(new LedgerLine.Changed(period.fromMs(), name, state, false));
                lines.add(
                        new LedgerLine.Changed(
                                period.toMs(), name, AvailabilityState.UNKNOWN, false));
            }
        }
        return lines.stream().map(LedgerLine::text).collect(Collectors.joining());
    }
}
