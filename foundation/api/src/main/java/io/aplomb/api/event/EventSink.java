package io.aplomb.api.event;

import java.time.Duration;
import java.util.Map;

/** Receiver of a component's timeline events. Thread-safe and usable from real-time protocol threads: it timestamps the call, never blocks and never throws. Events that do not fit are dropped and counted. */
@FunctionalInterface
public interface EventSink {

    /** Discards all events. */
    EventSink NONE = (_, _, _, _) -> {};

    /** Emits an event that is happening now. @param subject the server, address, node or resource concerned @param text free-form details; may be empty */
    void tell(EventKind kind, String subject, String text, Map<Figure, Long> figures);

    /** Emits an event that happened earlier. @param ago the age of the event; the default implementation ignores it */
    default void tellOf(
            Duration ago, EventKind kind, String subject, String text, Map<Figure, Long> figures) {
        tell(kind, subject, text, figures);
    }

    /** Emits an event without measurements. */
    default void tell(EventKind kind, String subject, String text) {
        tell(kind, subject, text, Map.of());
    }
}
