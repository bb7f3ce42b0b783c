package io.aplomb.platform.apply;

import io.aplomb.api.platform.ClusterOverview;
import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.platform.compile.Definition;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.plan.ClusterChange;
import io.aplomb.platform.plan.Health;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** The change of the entry address, which succeeds only if a machine then has it. */
record EntryAddress(Cluster cluster, String id) {
    /** A snapshot can show the former state of a resource for this long. */
    private static final Duration SNAPSHOT_AGE = Duration.ofSeconds(2);

    /** The change has waited for the start, so this is only for a start that is repeated. */
    private static final Duration START_LIMIT = Duration.ofSeconds(10);

    /** Installs the definition, and waits for the address unless an administrator holds it. */
    void install(Definition definition) throws IOException, InterruptedException {
        Definitions definitions = new Definitions(cluster);
        boolean restarts =
                definitions
                        .find(id)
                        .filter(known -> !known.parameters().equals(definition.parameters()))
                        .isPresent();
        definitions.install(definition);
        if (isHeld()) {
            return;
        }
        if (!trouble(cluster.snapshot()).isEmpty()) {
            // The failures of another definition would delay the start of this one.
            cluster.change(new ClusterChange.CleanUp(id));
            definitions.install(definition);
        }
        long currentFromMs = cluster.nowMs() + (restarts ? SNAPSHOT_AGE.toMillis() : 0);
        while (cluster.nowMs() < currentFromMs) {
            cluster.pause();
        }
        cluster.await(START_LIMIT, this::problem);
    }

    /** Returns why the clients cannot use the address, unless an administrator holds it. */
    Optional<String> problem() throws IOException {
        PlatformSnapshot snapshot = cluster.snapshot();
        if (Health.location(snapshot, id).isPresent() || isHeld()) {
            return Optional.empty();
        }
        String name = id.equals(Desired.ADDRESS) ? "entry" : "IPv6";
        return Optional.of(
                ("no machine has the " + name + " address\n" + trouble(snapshot)).strip());
    }

    /** The IPv6 address cannot run without the other. */
    private boolean isHeld() throws IOException {
        var cib = new Observer(cluster).cib();
        return Definition.isHeld(cib, id) || Definition.isHeld(cib, Desired.ADDRESS);
    }

    private String trouble(PlatformSnapshot snapshot) {
        return Health.resource(snapshot, id)
                .map(ClusterOverview.ResourceStatus::trouble)
                .orElse("");
    }
}
