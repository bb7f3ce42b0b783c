package io.aplomb.monitoring.incident;

import io.aplomb.api.event.Event;
import io.aplomb.api.event.EventKind;
import io.aplomb.api.event.EventKind.Significance;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tells a planned change from a failure. A load balancer reports a server that the cluster has
 * stopped on request just as it reports one that has crashed, so the events before a report decide.
 */
final class PlannedChanges {
    private PlannedChanges() {}

    /** Returns whether some events, in order, have an intentional change and no failure. */
    static boolean isPlanned(List<AlignedEvent> aligned) {
        List<Event> events = aligned.stream().map(AlignedEvent::event).toList();
        for (int i = 0; i < events.size(); i++) {
            Event event = events.get(i);
            if (event.kind().significance() == Significance.TROUBLE
                    && !event.kind().isAnnounced()
                    && event.kind() != EventKind.ANSWERS_STOPPED
                    && !isExpected(event, events.subList(0, i), events.subList(i, events.size()))) {
                return false;
            }
        }
        return events.stream().anyMatch(each -> each.kind().isIntentional());
    }

    private static boolean isExpected(Event report, List<Event> before, List<Event> after) {
        if (before.stream().noneMatch(each -> each.kind().isIntentional())) {
            return false;
        }
        String subject = report.subject();
        return switch (report.kind()) {
            case SERVER_DOWN, BRICK_DOWN ->
                    before.stream().anyMatch(each -> removes(each, subject));
            // The reports of its servers show why a backend has none.
            case NO_SERVER -> has(after, EventKind.SERVERS_BACK, subject);
            case PEER_LOST -> has(before, EventKind.NODE_LEFT, subject);
            default -> false;
        };
    }

    private static boolean removes(Event event, String server) {
        return switch (event.kind()) {
            case SWITCHOVER_STARTED -> event.subject().equals(InstanceNames.backend(server));
            case NODE_LEFT -> InstanceNames.isOn(server, event.subject());
            default -> stops(event, server);
        };
    }

    private static boolean stops(Event event, String server) {
        return event.kind() == EventKind.OPERATION_BEGUN
                && event.text().equals("stop")
                && event.subject().equals(InstanceNames.resource(server));
    }

    private static boolean has(List<Event> events, EventKind kind, String subject) {
        return events.stream()
                .anyMatch(each -> each.kind() == kind && each.subject().equals(subject));
    }

    /** Returns the backends of which an instance was drained and stopped, as in a release. */
    static Set<String> replacedBackends(List<AlignedEvent> events) {
        return events.stream()
                .map(AlignedEvent::event)
                .filter(each -> each.kind() == EventKind.SERVER_SET_ASIDE)
                .map(Event::subject)
                .filter(server -> events.stream().anyMatch(each -> stops(each.event(), server)))
                .map(InstanceNames::backend)
                .collect(Collectors.toSet());
    }
}
