package io.aplomb.api.verdict;

import io.aplomb.api.platform.ClusterOverview;
import io.aplomb.api.platform.ClusterOverview.NodeStatus;
import io.aplomb.api.platform.ClusterOverview.ResourceStatus;
import io.aplomb.api.platform.DatabaseStatus.DatabasePhase;
import io.aplomb.api.platform.MachineStatus;
import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.api.platform.ProxyStatus;
import io.aplomb.api.platform.ProxyStatus.BackendStatus;
import io.aplomb.api.platform.ProxyStatus.ServerStatus;
import io.aplomb.api.platform.ServiceOverview;
import io.aplomb.api.platform.ServiceOverview.FaultKind;
import io.aplomb.api.platform.ServiceOverview.MeasuredFault;
import io.aplomb.api.platform.SiteStatus;
import io.aplomb.api.verdict.PlatformProblem.Impact;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The questions about a snapshot that several checks ask. */
record Facts(PlatformSnapshot snapshot) {
    private static final ClusterOverview NO_CLUSTER =
            new ClusterOverview(true, "", "", false, List.of(), List.of());
    private static final ServiceOverview NO_SERVICE =
            new ServiceOverview(
                    List.of(), List.of(), "", List.of(), Map.of(), Map.of(), Map.of(), null);
    private static final Pattern ADDRESS_AGENT = Pattern.compile("(?i)ipaddr|ipsrcaddr|\\bvip\\b");

    /** The state of a server for one balancer. */
    enum ServerState {
        UP,
        FAILING,
        DRAINED,
        DOWN;

        static ServerState of(ServerStatus server) {
            String status = server.status();
            if (status.startsWith("DOWN") || status.equals("NOLB")) {
                return DOWN;
            }
            if (status.startsWith("MAINT") || status.startsWith("DRAIN")) {
                return DRAINED;
            }
            if (server.isEjected()) {
                return DOWN;
            }
            return status.startsWith("UP ") && status.contains("/") ? FAILING : UP;
        }

        boolean serves() {
            return this == UP || this == FAILING;
        }
    }

    /** A backend of one machine's balancer. */
    record Backend(String machine, BackendStatus status) {}

    /** Returns the cluster, which is empty for a machine that has none. */
    ClusterOverview cluster() {
        return Objects.requireNonNullElse(snapshot.cluster(), NO_CLUSTER);
    }

    /** Returns the service, which is empty without a platform file. */
    ServiceOverview service() {
        return Objects.requireNonNullElse(cluster().service(), NO_SERVICE);
    }

    /** Returns whether the other site is meant to serve the clients. */
    boolean isStandby() {
        SiteStatus site = cluster().site();
        if (site != null) {
            return !site.holder().equals(site.name());
        }
        // Only one machine reports the site, and that one may not have answered.
        return cluster().databases().stream()
                .anyMatch(database -> database.phase() == DatabasePhase.STANDBY);
    }

    /** Returns the impact of the failure of a part that clients need. */
    Impact essential() {
        return isStandby() ? Impact.WARNING : Impact.OUTAGE;
    }

    /**
     * Returns the impact of the failure of any other part. Only a platform file says what clients
     * need.
     */
    Impact other() {
        return cluster().service() == null ? essential() : Impact.WARNING;
    }

    /** Returns the machines that have answered. The status of the others is out of date. */
    List<MachineStatus> reachable() {
        return snapshot.machines().stream().filter(MachineStatus::reachable).toList();
    }

    Optional<NodeStatus> node(String name) {
        return cluster().nodes().stream().filter(node -> node.name().equals(name)).findFirst();
    }

    boolean isLost(String machine) {
        return node(machine).filter(NodeStatus::isLost).isPresent();
    }

    /** Returns the nodes on which a resource is known to run. */
    List<String> nodesOf(String resource) {
        return cluster().resources().stream()
                .filter(status -> status.id().equals(resource))
                .flatMap(status -> status.nodes().stream())
                .filter(node -> !isLost(node))
                .toList();
    }

    /** Returns the resources that are addresses, and that are not grouped with anything else. */
    List<ResourceStatus> addresses() {
        List<String> mixedGroups =
                cluster().resources().stream()
                        .filter(resource -> !isAddress(resource) && !resource.group().isEmpty())
                        .map(ResourceStatus::group)
                        .toList();
        return cluster().resources().stream()
                .filter(resource -> isAddress(resource) && !mixedGroups.contains(resource.group()))
                .toList();
    }

    private static boolean isAddress(ResourceStatus resource) {
        return ADDRESS_AGENT.matcher(resource.agent()).find();
    }

    /** Returns the machines that have an address to which clients connect. */
    Set<String> addressHolders() {
        Set<String> holders = new HashSet<>();
        addresses().forEach(address -> holders.addAll(nodesOf(address.id())));
        for (MachineStatus machine : reachable()) {
            if (machine.virtualIps().stream().anyMatch(router -> router.state().equals("MASTER"))) {
                holders.add(machine.name());
            }
        }
        return holders;
    }

    /** Returns the backends of all balancers, beginning with those of the address holders. */
    List<Backend> backends() {
        List<Backend> backends = new ArrayList<>();
        for (MachineStatus machine : reachable()) {
            for (ProxyStatus proxy : machine.proxies()) {
                proxy.backends()
                        .forEach(backend -> backends.add(new Backend(machine.name(), backend)));
            }
        }
        Set<String> holders = addressHolders();
        backends.sort(Comparator.comparing(backend -> !holders.contains(backend.machine())));
        return backends;
    }

    Optional<MeasuredFault> fault(FaultKind kind, String subject) {
        return service().faults().stream()
                .filter(fault -> fault.kind() == kind && fault.subject().equals(subject))
                .findFirst();
    }
}
