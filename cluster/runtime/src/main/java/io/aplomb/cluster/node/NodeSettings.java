package io.aplomb.cluster.node;

import io.aplomb.api.event.EventSink;
import io.aplomb.cluster.fenceagent.FenceAgents;
import io.aplomb.cluster.heartbeat.LinkSettings;
import io.aplomb.cluster.store.StoreTimings;
import java.nio.file.Path;
import java.util.function.Function;

/**
 * Immutable node settings. Cluster properties may override some of them ({@link SafetyTuning}).
 *
 * @param fencing creates the fencing for the named node
 * @param program the main executable, which agents may call under its other names
 * @param eventSink receives timeline events
 */
public record NodeSettings(
        LinkSettings links,
        StoreTimings store,
        Function<String, NodeFencing> fencing,
        Path program,
        EventSink eventSink) {

    /**
     * Returns the defaults: failover in well under half a second, and fencing with the configured
     * devices.
     */
    public static NodeSettings defaults(Path program) {
        return new NodeSettings(
                LinkSettings.defaults(),
                StoreTimings.STANDARD,
                self -> new DeviceFencing(self, FenceAgents.ofThisMachine()),
                program,
                EventSink.NONE);
    }

    /** Returns a copy that emits events to the given sink. */
    public NodeSettings withEventSink(EventSink sink) {
        return new NodeSettings(links, store, fencing, program, sink);
    }
}
