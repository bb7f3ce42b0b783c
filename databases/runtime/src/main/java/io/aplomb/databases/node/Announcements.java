package io.aplomb.databases.node;

import io.aplomb.api.event.EventKind;
import io.aplomb.cluster.node.ValueEvents;
import io.aplomb.databases.model.HistoryEntry;
import io.aplomb.databases.model.ReplicaSet;
import java.util.Locale;
import java.util.Set;

/** The alerts and the timeline events for the history entries that one commit adds. */
final class Announcements {
    private static final Set<HistoryEntry.Kind> NOT_ALERTED =
            Set.of(
                    HistoryEntry.Kind.CREATED,
                    HistoryEntry.Kind.SITE,
                    HistoryEntry.Kind.SWITCHOVER_STARTED);

    private Announcements() {}

    static void between(ReplicaSet before, ReplicaSet after, ValueEvents events) {
        long known = before.history().isEmpty() ? 0 : before.history().getLast().number();
        after.history().stream()
                .filter(each -> each.number() > known)
                .forEach(each -> announce(after.name(), each, events));
    }

    private static void announce(String set, HistoryEntry entry, ValueEvents events) {
        if (!NOT_ALERTED.contains(entry.kind())) {
            String label = entry.kind().name().toLowerCase(Locale.ROOT).replace('_', '-');
            events.alert(set, entry.node(), label, entry.text());
        }
        EventKind kind =
                switch (entry.kind()) {
                    case PRIMARY_LOST -> EventKind.PRIMARY_LOST;
                    case SWITCHOVER_STARTED -> EventKind.SWITCHOVER_STARTED;
                    case FAILOVER, FORCED_FAILOVER, SWITCHOVER, RESTART, BOOTSTRAP ->
                            EventKind.PRIMARY_ELECTED;
                    case SERVING, SWITCHOVER_CANCELLED -> EventKind.PRIMARY_SERVING;
                    case CREATED, SITE, ALONE, PROTECTED, DIVERGED, PROBLEM, UNKNOWN -> null;
                };
        events.timeline(
                kind,
                set,
                entry.text().isEmpty() ? entry.node() : entry.node() + ": " + entry.text());
    }
}
