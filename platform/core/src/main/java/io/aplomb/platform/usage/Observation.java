package io.aplomb.platform.usage;

import io.aplomb.api.platform.ServiceOverview.ServedApplication;
import io.aplomb.api.platform.ServiceOverview.ServedInstance;
import io.aplomb.api.route.Route;
import io.aplomb.cluster.controller.RouteTable;
import io.aplomb.platform.alarm.Alarm;
import io.aplomb.platform.alarm.AlarmPolicy;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.model.Database;
import io.aplomb.platform.model.Valkey;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What one machine knows at one time about the service of its site. Immutable.
 *
 * @param atMs milliseconds since the epoch
 * @param present the machines that the cluster has not given up
 * @param silenceMs the time for which a machine is silent before the cluster gives it up
 * @param applications none at a site that is not meant to serve
 */
public record Observation(
        long atMs,
        boolean hasQuorum,
        Set<String> present,
        long silenceMs,
        RouteTable routes,
        List<ServedApplication> applications,
        List<Alarm> alarms) {
    /** Machines observe four times as often. After a longer pause, the machine itself has hung. */
    private static final long MAX_GAP_MS = 60_000;

    /** Returns the spans that this observation and the previous one prove. */
    public List<Span> since(Observation before) {
        List<Span> spans = new ArrayList<>();
        if (atMs - before.atMs > MAX_GAP_MS) {
            return spans;
        }
        for (ServedApplication each : before.applications) {
            if (!each.released()) {
                continue;
            }
            if (hasQuorum == before.hasQuorum) {
                spans.add(new Span(each.name(), before.stateOf(each), before.atMs, atMs));
            }
            // What a lost machine had has been missing since the machine fell silent.
            if (before.serves(each, before.present) && !before.serves(each, present)) {
                spans.add(new Span(each.name(), Span.State.DOWN, atMs - silenceMs, atMs));
            }
            for (Alarm alarm : alarms) {
                if (hasQuorum
                        && stops(alarm, each)
                        && (alarm.isOpen() || !before.alarms.contains(alarm))) {
                    spans.add(outage(alarm, each));
                }
            }
        }
        return spans;
    }

    private Span.State stateOf(ServedApplication application) {
        if (!hasQuorum) {
            return Span.State.NO_QUORUM;
        } else if (application.maintenance()) {
            return Span.State.PLANNED;
        }
        return serves(application, present) ? Span.State.UP : Span.State.DOWN;
    }

    /** Returns whether some machines have the address, an instance and the primaries. */
    private boolean serves(ServedApplication application, Set<String> machines) {
        Predicate<String> runs = resource -> runs(resource, machines);
        return Stream.of(
                                Desired.ADDRESS,
                                application.database().isEmpty() ? "" : Database.SET,
                                Valkey.PREFIX + application.name())
                        .filter(routes.resources()::containsKey)
                        .allMatch(runs)
                && application.instances().stream().map(ServedInstance::resource).anyMatch(runs);
    }

    private boolean runs(String resource, Set<String> machines) {
        RouteTable.Entry route = routes.resources().get(resource);
        return route != null
                && route.instances().stream()
                        .anyMatch(it ->
                                it.role() != Route.Role.UNPROMOTED && machines.contains(it.node()));
    }

    private static boolean stops(Alarm alarm, ServedApplication application) {
        if (alarm.kind() == Alarm.Kind.APPLICATION_DOWN) {
            return alarm.subject().equals(application.name());
        }
        return alarm.kind().isOutage()
                && (alarm.kind() != Alarm.Kind.DATABASE_DOWN || !application.database().isEmpty());
    }

    /** An alarm begins and ends some rounds after its outage. */
    private Span outage(Alarm alarm, ServedApplication application) {
        return new Span(
                application.name(),
                Span.State.DOWN,
                alarm.raisedMs() - AlarmPolicy.RAISE_DELAY_MS,
                (alarm.isOpen() ? atMs : alarm.endedMs()) - AlarmPolicy.END_DELAY_MS);
    }
}
