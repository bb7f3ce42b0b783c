package io.aplomb.balancer.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a frontend's {@code capture} lines and rules and {@code declare capture} declare, slot
 * numbers by position.
 */
public record Captures(List<Slot> request, List<Slot> response, @Nullable Cookie cookie) {

    public Captures {
        request = List.copyOf(request);
        response = List.copyOf(response);
    }

    /**
     * One slot.
     *
     * @param header captured by itself at the head's arrival; null for a slot only declared
     * @param maxLength characters kept
     */
    public record Slot(@Nullable String header, int maxLength) {}

    /** {@code capture cookie NAME len N}; with {@code prefix} the name only has to begin so. */
    public record Cookie(String name, boolean prefix, int maxLength) {}
}
