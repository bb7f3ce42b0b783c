package io.aplomb.daemon;

import io.aplomb.api.platform.ClusterPart;
import io.aplomb.api.platform.ClusterPart.LinkPart;
import io.aplomb.api.platform.ClusterPart.NodePart;
import io.aplomb.api.platform.Picture;
import io.aplomb.cluster.cli.status.ClusterParts;
import io.aplomb.cluster.controller.Member;
import io.aplomb.cluster.controller.Membership;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Merges the reports of all machines into one platform snapshot. */
final class PlatformPicture {

    private PlatformPicture() {}

    /** Builds the snapshot. The cluster status is that of this machine or, if its node is not running or is a witness, that of the first other machine that has one. @param membership null if this machine is not in a cluster @param stands the reports, with this machine's first */
    static Picture of(
            long atMs, String self, @Nullable Membership membership, List<MachineStand> stands) {
        return new Picture(
                atMs,
                membership == null ? self : membership.cluster(),
                self,
                membership == null ? null : linked(cluster(self, membership, stands), stands),
                stands.stream().map(MachineStand::machine).toList());
    }

    private static ClusterPart cluster(
            String self, Membership membership, List<MachineStand> stands) {
        return stands.stream()
                .sorted(Comparator.comparing(stand -> isWitness(stand, membership)))
                .map(MachineStand::cluster)
                .filter(Objects::nonNull)
                .findFirst()
                .orElseGet(
                        () ->
                                ClusterParts.silent(
                                        membership.members(),
                                        "the node on %s is not running: start it".formatted(self)));
    }

    /** Returns whether a report is from a witness, which has no configuration and so cannot describe the resources. */
    private static boolean isWitness(MachineStand stand, Membership membership) {
        return membership
                .find(stand.machine().name())
                .filter(member -> member.kind() == Member.Kind.WITNESS)
                .isPresent();
    }

    /** Replaces each node's links with those from its own report. */
    private static ClusterPart linked(ClusterPart cluster, List<MachineStand> stands) {
        Map<String, List<LinkPart>> links =
                stands.stream()
                        .collect(
                                Collectors.toMap(
                                        stand -> stand.machine().name(), MachineStand::links));
        return new ClusterPart(
                cluster.quorum(),
                cluster.trouble(),
                cluster.leader(),
                cluster.fencing(),
                cluster.nodes().stream()
                        .map(
                                node ->
                                        new NodePart(
                                                node.name(),
                                                node.state(),
                                                node.witness(),
                                                links.getOrDefault(node.name(), node.links())))
                        .toList(),
                cluster.resources());
    }
}
