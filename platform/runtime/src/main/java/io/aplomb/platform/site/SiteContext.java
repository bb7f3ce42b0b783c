package io.aplomb.platform.site;

import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.daemon.capability.DaemonContext;
import io.aplomb.host.control.MachineStreams;
import io.aplomb.platform.apply.Cluster;
import io.aplomb.platform.apply.DaemonCluster;
import io.aplomb.platform.apply.LocalSession;
import io.aplomb.platform.node.MachineClient;
import io.aplomb.platform.node.PlatformService;
import io.aplomb.platform.plan.RunValue;
import io.aplomb.platform.plan.SiteVersion;
import io.aplomb.sites.node.Sites;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The parts of the daemon that the work for two sites uses, while one node runs. Thread-safe. */
record SiteContext(ClusterNode node, DaemonContext daemon, Sites sites) {
    private static final Logger LOG = LoggerFactory.getLogger("aplomb.site");

    /** Returns streams that also reach the machines of the other site. */
    MachineStreams streams() {
        return sites.streams(daemon.streams());
    }

    MachineClient local() {
        return new MachineClient(daemon.transport(), node.self());
    }

    /** Returns the cluster as a command on this machine sees it. */
    Cluster cluster() {
        return new DaemonCluster(System.getenv(), LOG::info);
    }

    /** Like {@link #cluster()}, for a change that somebody has made at the other site. */
    Cluster cluster(String author) {
        Map<String, String> environment = new HashMap<>(System.getenv());
        environment.put(LocalSession.AUTHOR, author);
        return new DaemonCluster(environment, LOG::info);
    }

    SiteVersion version() throws IOException {
        return PlatformService.read(node.state(), RunValue.SITE_VERSION);
    }
}
