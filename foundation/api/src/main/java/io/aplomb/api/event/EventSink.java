package io.aplomb.api.event;

import java.time.Duration;
import java.util.Map;

/**
 * Receiver of a component's timeline events. Thread-safe and usable from real-time protocol
 * threads: it timestamps the call, never blocks and never throws. Events that do not fit are
 * dropped and counted.
 */
@FunctionalInterface
public interface EventSink {

    /** Discards all events. */
    EventSink NONE = (_, _, _, _) -> {};

    /**
     * Emits an event that is happening now.
     *
     * @param subject the server, address, node or resource concerned
     * @param text free-form details; may be empty
     */
    void emit(EventKind kind, String subject, String text, Map<Measurement, Long> measurements);

    /**
     * Emits an event that happened earlier.
     *
     * @param ago the age of the event; the default implementation ignores it
     */
    default void emitPast(
            Duration ago,
            EventKind kind,
            String subject,
            String text,
            Map<Measurement, Long> measurements) {
        emit(kind, subject, text, measurements);
    }

    /** Emits an event without measurements. */
    default void emit(EventKind kind, String subject, String text) {
        emit(kind, subject, text, Map.of());
    }
}
