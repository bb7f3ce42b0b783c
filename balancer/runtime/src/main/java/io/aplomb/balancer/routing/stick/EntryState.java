package io.aplomb.balancer.routing.stick;

import io.aplomb.balancer.expr.facts.TableDataType;
import io.aplomb.balancer.expr.value.Value;
import java.util.Map;

/**
 * An entry of a stick table at one moment, as machines tell each other.
 *
 * @param changeNumber its place in the order of changes, see {@link StickTable#changes}
 * @param expiresInMs 0: never
 */
public record EntryState(
        long changeNumber, Value key, long expiresInMs, Map<TableDataType, StoredValue> data) {

    public EntryState {
        data = Map.copyOf(data);
    }
}
