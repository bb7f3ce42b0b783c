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
record EntryAddress(Cluster cluster) {
    /** A snapshot can show the former state of a resource for this long. */
    private static final Duration SNAPSHOT_AGE = Duration.ofSeconds(2);

    /** The change has waited for the start, so this is only for a start that is repeated. */
    private static final Duration START_LIMIT = Duration.ofSeconds(10);

    /** Installs the definition, and waits for the address unless an administrator holds it. */
    void install(Definition definition) throws IOException, InterruptedException {
        Definitions definitions = new Definitions(cluster);
        boolean restarts =
                definitions
                        .find(Desired.ADDRESS)
                        .filter(known -> !known.parameters().equals(definition.parameters()))
                        .isPresent();
        definitions.install(definition, 0);
        if (Definition.isHeld(new Observer(cluster).cib(), Desired.ADDRESS)) {
            return;
        }
        if (!trouble(cluster.snapshot()).isEmpty()) {
            // The failures of another definition would delay the start of this one.
            cluster.change(new ClusterChange.CleanUp(Desired.ADDRESS));
            definitions.install(definition, 0);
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
        if (Health.location(snapshot, Desired.ADDRESS).isPresent()
                || Definition.isHeld(new Observer(cluster).cib(), Desired.ADDRESS)) {
            return Optional.empty();
        }
        return Optional.of(("no machine has the entry address\n" + trouble(snapshot)).strip());
    }

    private static String trouble(PlatformSnapshot snapshot) {
        return Health.resource(snapshot, Desired.ADDRESS)
                .map(ClusterOverview.ResourceStatus::trouble)
                .orElse("");
    }
}
