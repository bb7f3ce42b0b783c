package io.aplomb.doctor.check;

import io.aplomb.cluster.model.Element;
import io.aplomb.cluster.schedule.StatusReport;
import io.aplomb.doctor.facts.ClusterFile;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;

/** Checks that a cluster is configured to survive a node failure. */
public final class ClusterChecks {
    private static final int PAIR = 2;

    private ClusterChecks() {}

    /**
     * Checks one cluster.
     *
     * @param now the time at which to evaluate date rules
     */
    public static List<DetectedProblem> of(ClusterFile cluster, OffsetDateTime now) {
        List<DetectedProblem> found =
                new ArrayList<>(ConfigurationChecks.diagnostics(cluster.diagnostics()));
        StatusReport report = StatusReport.of(cluster.base(), now);
        Element resources = cluster.base().childOrEmpty("configuration").childOrEmpty("resources");
        boolean enabled = report.settings().fencingEnabled();
        boolean device = hasDevice(resources);
        if (enabled && !device && hasResource(resources)) {
            found.add(
                    DetectedProblem.of(Problem.FENCING_WITHOUT_DEVICE, "cluster", cluster.name()));
        }
        boolean fenced = enabled && device;
        if (cluster.voters().size() == PAIR) {
            Problem problem =
                    fenced
                            ? Problem.TWO_NODES_FENCED
                            : report.quorumPolicy().equals("ignore")
                                    ? Problem.SPLIT_BRAIN
                                    : Problem.TWO_NODES;
            found.add(
                    DetectedProblem.of(
                            problem,
                            "cluster",
                            cluster.name(),
                            "nodes",
                            String.join(", ", cluster.voters())));
        } else if (!enabled) {
            found.add(DetectedProblem.of(Problem.FENCING_OFF, "cluster", cluster.name()));
        }
        findUnmonitored(resources, found);
        for (Element constraint :
                cluster.base()
                        .childOrEmpty("configuration")
                        .childOrEmpty("constraints")
                        .children("rsc_location")) {
            if (constraint.id().startsWith("cli-")) {
                found.add(
                        DetectedProblem.of(
                                Problem.MOVE_LEFT, "resource", constraint.attribute("rsc", "?")));
            }
        }
        return found;
    }

    private static void findUnmonitored(Element parent, List<DetectedProblem> found) {
        for (Element child : parent.children()) {
            boolean resource = child.is("primitive") && !"stonith".equals(child.attribute("class"));
            boolean monitored =
                    child.childOrEmpty("operations").children("op").stream()
                            .anyMatch(
                                    operation ->
                                            "monitor".equals(operation.attribute("name"))
                                                    && !operation
                                                            .attribute("interval", "0")
                                                            .matches("0+(ms|s)?"));
            if (resource && !monitored) {
                found.add(DetectedProblem.of(Problem.UNWATCHED_RESOURCE, "resource", child.id()));
            }
            findUnmonitored(child, found);
        }
    }

    /**
     * Returns whether there is a fencing device that another node can use. A watchdog does not
     * count.
     */
    private static boolean hasDevice(Element parent) {
        return (parent.is("primitive") && "stonith".equals(parent.attribute("class")))
                || parent.children().stream().anyMatch(ClusterChecks::hasDevice);
    }

    private static boolean hasResource(Element parent) {
        return (parent.is("primitive") && !"stonith".equals(parent.attribute("class")))
                || parent.children().stream().anyMatch(ClusterChecks::hasResource);
    }
}
