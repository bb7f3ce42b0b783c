package io.aplomb.doctor.facts;

import io.aplomb.cluster.controller.Member;
import java.util.List;

/**
 * What a machine is to do.
 *
 * @param members of the cluster that it belongs to; none where it belongs to none
 */
public record Configurations(
        List<ProxyFile> proxies,
        List<RouterFile> routers,
        List<ClusterFile> clusters,
        List<Member> members) {

    /** Nothing. */
    public static final Configurations NONE =
            new Configurations(List.of(), List.of(), List.of(), List.of());

    /** Keeps copies. */
    public Configurations {
        proxies = List.copyOf(proxies);
        routers = List.copyOf(routers);
        clusters = List.copyOf(clusters);
        members = List.copyOf(members);
    }
}
