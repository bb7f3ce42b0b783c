package io.aplomb.platform.apply;

import io.aplomb.cluster.model.Element;
import io.aplomb.platform.compile.Definition;
import io.aplomb.platform.plan.ClusterChange;
import java.io.IOException;
import java.util.Optional;

/** The changes of a cluster's configuration. Each can be repeated. */
record Definitions(Cluster cluster) {
    /** The time for the actions that follow a change, beyond the start of an instance. */
    private static final int SETTLE_S = 120;

    Optional<Definition> find(String id) throws IOException {
        return Definition.find(new Observer(cluster).cib(), id);
    }

    /**
     * Installs a definition in one commit that preserves concurrent changes, and waits until the
     * cluster has acted on it.
     */
    void install(Definition definition, int startTimeoutS) throws IOException {
        Element before = new Observer(cluster).cib();
        cluster.change(
                new ClusterChange.Push(
                        before, definition.installedIn(before), SETTLE_S + startTimeoutS));
    }

    /** Stops a resource and removes it with its constraints, or removes an alert. */
    void delete(String id) throws IOException {
        Optional<Definition> known = find(id);
        if (known.isPresent()) {
            boolean alert = known.get().elements().getFirst().is("alert");
            cluster.change(new ClusterChange.Delete(id, alert));
        }
    }
}
