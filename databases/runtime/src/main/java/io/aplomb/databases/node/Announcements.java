package io.aplomb.databases.node;

import io.aplomb.api.event.EventKind;
import io.aplomb.api.event.EventSink;
import io.aplomb.cluster.alert.AlertEvent.ResourceNotice;
import io.aplomb.databases.model.HistoryEntry;
import io.aplomb.databases.model.ReplicaSet;
import java.util.List;
import java.util.Locale;

/** The alerts and the timeline events for the history entries that one commit adds. Immutable. */
record Announcements(String set, List<HistoryEntry> entries) {
    static Announcements between(ReplicaSet before, ReplicaSet after) {
        long known = before.history().isEmpty() ? 0 : before.history().getLast().number();
        return new Announcements(
                after.name(),
                after.history().stream().filter(each -> each.number() > known).toList());
    }

    /** Returns the alerts, which are committed with the change and so are sent once. */
    List<ResourceNotice> notices() {
        return entries.stream()
                .filter(each -> each.kind() != HistoryEntry.Kind.CREATED)
                .filter(each -> each.kind() != HistoryEntry.Kind.SITE)
                .filter(each -> each.kind() != HistoryEntry.Kind.SWITCHOVER_STARTED)
                .map(
                        each ->
                                new ResourceNotice(
                                        set,
                                        each.node(),
                                        each.kind()
                                                .name()
                                                .toLowerCase(Locale.ROOT)
                                                .replace('_', '-'),
                                        each.text()))
                .toList();
    }

    /** Records the events, on the node whose commit was accepted. */
    void emit(EventSink sink) {
        for (HistoryEntry each : entries) {
            EventKind kind =
                    switch (each.kind()) {
                        case PRIMARY_LOST -> EventKind.PRIMARY_LOST;
                        case SWITCHOVER_STARTED -> EventKind.SWITCHOVER_STARTED;
                        case FAILOVER, FORCED_FAILOVER, SWITCHOVER, RESTART, BOOTSTRAP ->
                                EventKind.PRIMARY_ELECTED;
                        case SERVING, SWITCHOVER_CANCELLED -> EventKind.PRIMARY_SERVING;
                        case CREATED, SITE, ALONE, PROTECTED, DIVERGED, PROBLEM -> null;
                    };
            if (kind != null) {
                sink.emit(
                        kind,
                        set,
                        each.text().isEmpty() ? each.node() : each.node() + ": " + each.text());
            }
        }
    }
}
