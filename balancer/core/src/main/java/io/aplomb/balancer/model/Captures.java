package io.aplomb.balancer.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Capture slots that a frontend declares with {@code capture} lines, capture rules and {@code
 * declare capture}. A slot's number is its list index.
 */
public record Captures(List<Slot> request, List<Slot> response, @Nullable Cookie cookie) {

    public Captures {
        request = List.copyOf(request);
        response = List.copyOf(response);
    }

    /**
     * One slot.
     *
     * @param header the header captured automatically when the head arrives, or null for a slot
     *     that is only declared
     * @param maxLength the maximum number of characters stored
     */
    public record Slot(@Nullable String header, int maxLength) {}

    /**
     * {@code capture cookie NAME len N}. With {@code prefix}, the cookie name only has to start
     * with NAME.
     */
    public record Cookie(String name, boolean prefix, int maxLength) {}
}
