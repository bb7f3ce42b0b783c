package io.aplomb.cluster.node;

import io.aplomb.api.event.EventSink;
import io.aplomb.cluster.agent.Preparation;
import io.aplomb.cluster.agent.ResourceAgent;
import io.aplomb.cluster.controller.VersionRange;
import io.aplomb.cluster.fenceagent.FenceAgents;
import io.aplomb.cluster.link.LinkSettings;
import io.aplomb.cluster.secret.SecretSource;
import io.aplomb.cluster.store.StoreTimings;
import io.aplomb.cluster.watchdog.WatchdogProgram;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiFunction;

/**
 * Immutable node settings.
 *
 * @param fencing creates the fencing for the named node
 * @param program the main executable, which agents may call under its other names
 * @param eventSink receives timeline events
 * @param versions the cluster versions that the node supports
 * @param agents instances that replace the built-in agents of the same types
 */
public record NodeSettings(
        LinkSettings links,
        StoreTimings store,
        BiFunction<String, SecretSource, NodeFencing> fencing,
        Path program,
        EventSink eventSink,
        VersionRange versions,
        WatchdogProgram watchdog,
        List<ResourceAgent> agents,
        Preparation preparation) {

    /** Returns the defaults, which include fencing with the configured devices. */
    public static NodeSettings defaults(Path program) {
        return new NodeSettings(
                LinkSettings.defaults(),
                StoreTimings.STANDARD,
                (self, secrets) ->
                        new DeviceFencing(self, FenceAgents.ofThisMachine().withSecrets(secrets)),
                program,
                EventSink.NONE,
                VersionRange.SUPPORTED,
                WatchdogProgram.LEASE_ONLY,
                List.of(),
                Preparation.NONE);
    }

    /** Returns a copy that emits events to the given sink. */
    public NodeSettings withEventSink(EventSink sink) {
        return new NodeSettings(
                links, store, fencing, program, sink, versions, watchdog, agents, preparation);
    }

    /** Returns a copy that runs another program as the watchdog process. */
    public NodeSettings withWatchdog(WatchdogProgram other) {
        return new NodeSettings(
                links, store, fencing, program, eventSink, versions, other, agents, preparation);
    }

    /** Returns a copy with agents that share objects with the rest of the daemon. */
    public NodeSettings withAgents(List<ResourceAgent> others) {
        return new NodeSettings(
                links,
                store,
                fencing,
                program,
                eventSink,
                versions,
                watchdog,
                List.copyOf(others),
                preparation);
    }

    /** Returns a copy with work that precedes the operations of resources. */
    public NodeSettings withPreparation(Preparation work) {
        return new NodeSettings(
                links, store, fencing, program, eventSink, versions, watchdog, agents, work);
    }

    /** Returns a copy that behaves like a build with another range of cluster versions. */
    NodeSettings withVersions(VersionRange range) {
        return new NodeSettings(
                links, store, fencing, program, eventSink, range, watchdog, agents, preparation);
    }

    /** Returns a copy with other timeouts for the store. */
    NodeSettings withStore(StoreTimings timings) {
        return new NodeSettings(
                links,
                timings,
                fencing,
                program,
                eventSink,
                versions,
                watchdog,
                agents,
                preparation);
    }
}
