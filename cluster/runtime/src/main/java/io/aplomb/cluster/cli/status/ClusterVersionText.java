package io.aplomb.cluster.cli.status;

import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.ClusterVersion;
import io.aplomb.cluster.controller.Member;
import io.aplomb.cluster.controller.VersionRange;

/** Formats the cluster version section of {@code status --full}. */
final class ClusterVersionText {
    private ClusterVersionText() {}

    static String of(ClusterState state) {
        ClusterVersion version = state.clusterVersion();
        StringBuilder text = new StringBuilder("\nCluster Version: " + version.number() + "\n");
        for (Member member : state.membership().members()) {
            VersionRange range = version.announced().get(member.name());
            text.append("  ")
                    .append(member.name())
                    .append(range == null ? ": not announced yet" : ": supports " + range)
                    .append('\n');
        }
        return text.toString();
    }
}
