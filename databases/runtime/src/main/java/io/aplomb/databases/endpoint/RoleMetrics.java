package io.aplomb.databases.endpoint;

import io.aplomb.databases.failover.Observation;
import io.aplomb.databases.model.Position;
import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.host.metrics.PrometheusWriter;
import java.util.List;

/** The Prometheus metrics of one node of a replica set. */
public final class RoleMetrics {
    private static final String PREFIX = "aplomb_database_";
    private static final double MS_PER_S = 1000;

    private final PrometheusWriter writer = new PrometheusWriter();
    private final List<String> labels;

    private RoleMetrics(String name) {
        this.labels = List.of("database", name);
    }

    /** Returns the page, in the text format. */
    public static String page(ReplicaSet set, NodeRole role, Observation observed) {
        RoleMetrics page = new RoleMetrics(set.name());
        page.flag("up", "Whether the server answers queries.", role.running());
        page.flag(
                "primary", "Whether this node gets writes.", role.kind() == NodeRole.Kind.PRIMARY);
        page.flag(
                "replica",
                "Whether this node gets reads as a replica.",
                role.kind() == NodeRole.Kind.REPLICA);
        page.flag("protected", "Whether a replica can take over automatically.", set.isProtected());
        page.gauge("epoch", "The number of the current election.", (double) set.epoch());
        if (observed instanceof Observation.Primary primary) {
            page.position(primary.position());
        } else if (observed instanceof Observation.Replica replica) {
            page.position(replica.received());
            page.gauge(
                    "lag_seconds",
                    "The age of the last heartbeat row that was applied.",
                    replica.lagMs() / MS_PER_S);
        }
        return page.writer.text();
    }

    private void position(Position position) {
        gauge(
                "position",
                "The end of the log, in the engine's unit.",
                (double) position.sequence());
    }

    private void flag(String name, String help, boolean value) {
        gauge(name, help, value ? 1 : 0);
    }

    private void gauge(String name, String help, double value) {
        writer.gauge(PREFIX + name, help).add(value, labels);
    }
}
