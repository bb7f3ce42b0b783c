package io.aplomb.balancer.routing.stick;

import io.aplomb.balancer.expr.facts.TableDataType;
import io.aplomb.balancer.expr.value.Value;
import java.util.Map;

/**
 * Immutable snapshot of a stick table entry, as exchanged between peers.
 *
 * @param changeNumber its position in the order of changes; see {@link StickTable#changes}
 * @param expiresInMs the remaining lifetime; 0 if it never expires
 */
public record EntryState(
        long changeNumber, Value key, long expiresInMs, Map<TableDataType, StoredValue> data) {

    public EntryState {
        data = Map.copyOf(data);
    }
}
