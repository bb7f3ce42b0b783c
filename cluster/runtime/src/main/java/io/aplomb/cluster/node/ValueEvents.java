package io.aplomb.cluster.node;

import io.aplomb.api.event.EventKind;
import io.aplomb.api.event.EventSink;
import io.aplomb.cluster.alert.AlertEvent.ResourceNotice;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The alerts and timeline events of one change of a {@link ReplicatedValue}. Not thread-safe. */
public final class ValueEvents {
    private final String self;
    private final List<ResourceNotice> alerts = new ArrayList<>();
    private final List<Event> timeline = new ArrayList<>();

    private record Event(EventKind kind, String subject, String text) {}

    ValueEvents(String self) {
        this.self = self;
    }

    /** Adds an alert about a node. It is committed with the change, and so is sent once. */
    public void alert(String subject, String node, String kind, String text) {
        alerts.add(new ResourceNotice(subject, node, kind, text));
    }

    /** Adds an alert that names the node that commits the change. */
    public void alert(String subject, String kind, String text) {
        alert(subject, self, kind, text);
    }

    /**
     * Adds an event to the timeline of the node that commits the change, unless the kind is null.
     */
    public void timeline(@Nullable EventKind kind, String subject, String text) {
        if (kind != null) {
            timeline.add(new Event(kind, subject, text));
        }
    }

    List<ResourceNotice> alerts() {
        return alerts;
    }

    void emit(EventSink sink) {
        timeline.forEach(each -> sink.emit(each.kind(), each.subject(), each.text()));
    }
}
