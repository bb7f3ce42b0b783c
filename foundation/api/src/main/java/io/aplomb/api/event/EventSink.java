package io.aplomb.api.event;

import java.time.Duration;
import java.util.Map;

/**
 * Where a component tells what happens. Any thread may call it, those of real-time protocols too:
 * it takes the time of the call, waits for nothing and never fails; what there is no room for is
 * lost and counted.
 */
@FunctionalInterface
public interface EventSink {

    /** Nobody listens. */
    EventSink NONE = (_, _, _, _) -> {};

    /**
     * Tells of something that happens now.
     *
     * @param subject what it is about
     * @param text more, in words; empty for nothing
     */
    void tell(EventKind kind, String subject, String text, Map<Figure, Long> figures);

    /**
     * Tells of something that is known only now.
     *
     * @param ago when it happened; who keeps no times takes it for new
     */
    default void tellOf(
            Duration ago, EventKind kind, String subject, String text, Map<Figure, Long> figures) {
        tell(kind, subject, text, figures);
    }

    /** Tells of something without figures. */
    default void tell(EventKind kind, String subject, String text) {
        tell(kind, subject, text, Map.of());
    }
}
