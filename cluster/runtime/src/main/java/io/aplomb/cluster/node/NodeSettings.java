package io.aplomb.cluster.node;

import io.aplomb.api.event.EventSink;
import io.aplomb.cluster.fenceagent.FenceAgents;
import io.aplomb.cluster.heartbeat.LinkSettings;
import io.aplomb.cluster.store.StoreTimings;
import java.nio.file.Path;
import java.util.function.Function;

/**
 * How a node behaves, but for what the properties of the cluster say ({@link Tuning}).
 *
 * @param fencing makes the fence devices of a node of that name
 * @param program the whole program, which agents may call by its other names
 * @param news is told what becomes of the cluster
 */
public record NodeSettings(
        LinkSettings links,
        StoreTimings store,
        Function<String, NodeFencing> fencing,
        Path program,
        EventSink news) {

    /**
     * The usual: takeover in well under half a second, fencing by the devices of the configuration.
     */
    public static NodeSettings usual(Path program) {
        return new NodeSettings(
                LinkSettings.defaults(),
                StoreTimings.STANDARD,
                self -> new DeviceFencing(self, FenceAgents.ofThisMachine()),
                program,
                EventSink.NONE);
    }

    /** The same, telling what happens. */
    public NodeSettings telling(EventSink sink) {
        return new NodeSettings(links, store, fencing, program, sink);
    }
}
