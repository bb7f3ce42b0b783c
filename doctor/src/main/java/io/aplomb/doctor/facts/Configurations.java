package io.aplomb.doctor.facts;

import io.aplomb.api.platform.DatabaseStatus;
import io.aplomb.base.net.InternalPort;
import io.aplomb.cluster.controller.Member;
import java.util.List;

/**
 * All configurations of a machine.
 *
 * @param members the members of its cluster; empty if it is not in one
 * @param databases the replicated databases of its cluster
 * @param internalPorts the ports that its platform closes to other hosts
 */
public record Configurations(
        List<ProxyFile> proxies,
        List<RouterFile> routers,
        List<ClusterFile> clusters,
        List<Member> members,
        List<DatabaseStatus> databases,
        List<AuxiliaryFile> auxiliary,
        List<InternalPort> internalPorts) {

    public Configurations {
        proxies = List.copyOf(proxies);
        routers = List.copyOf(routers);
        clusters = List.copyOf(clusters);
        members = List.copyOf(members);
        databases = List.copyOf(databases);
        auxiliary = List.copyOf(auxiliary);
        internalPorts = List.copyOf(internalPorts);
    }

    /** Creates configurations without auxiliary files. */
    public Configurations(
            List<ProxyFile> proxies,
            List<RouterFile> routers,
            List<ClusterFile> clusters,
            List<Member> members,
            List<DatabaseStatus> databases) {
        this(proxies, routers, clusters, members, databases, List.of(), List.of());
    }
}
