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

/** One picture of what all machines tell. Pure. */
final class PlatformPicture {

    private PlatformPicture() {}

    /**
     * The cluster is as this machine sees it; where its node does not run or is a witness, as the
     * first of the others does.
     *
     * @param membership null where this machine belongs to no cluster
     * @param stands this machine's first
     */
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
                                        "the node of %s does not run: start it".formatted(self)));
    }

    /** It votes, but has no configuration: all that runs is foreign to it. */
    private static boolean isWitness(MachineStand stand, Membership membership) {
        return membership
                .find(stand.machine().name())
                .filter(member -> member.kind() == Member.Kind.WITNESS)
                .isPresent();
    }

    /** Each node knows its own links best. */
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
