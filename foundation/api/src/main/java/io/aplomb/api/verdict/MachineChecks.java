package io.aplomb.api.verdict;

import io.aplomb.api.platform.ClusterOverview;
import io.aplomb.api.platform.ClusterOverview.LinkStatus;
import io.aplomb.api.platform.ClusterOverview.NodeStatus;
import io.aplomb.api.platform.ClusterOverview.ResourceStatus;
import io.aplomb.api.platform.MachineStatus;
import io.aplomb.api.platform.MachineStatus.VirtualIpStatus;
import io.aplomb.api.platform.ProxyStatus;
import io.aplomb.api.platform.ProxyStatus.CertificateStatus;
import io.aplomb.api.platform.ProxyStatus.FrontendStatus;
import io.aplomb.api.verdict.PlatformProblem.Impact;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The checks of the cluster, the machines, their addresses and their balancer processes. */
record MachineChecks(Facts facts, Problems problems) {
    /** The share of its connection limit from which a balancer is reported. */
    private static final double NEARLY_FULL = 0.8;

    /** A bug that recurs stays in the status, and a single one does not stay until a restart. */
    private static final long BUG_NOTICE_MS = Duration.ofHours(1).toMillis();

    void run() {
        ClusterOverview cluster = facts.cluster();
        if (!cluster.quorum()) {
            problems.add(Impact.OUTAGE, ProblemKind.NO_QUORUM, cluster.trouble());
        } else if (!cluster.trouble().isEmpty()) {
            problems.add(Impact.WARNING, ProblemKind.CLUSTER, cluster.trouble());
        }
        String maintained = facts.service().maintainedMachine();
        if (!maintained.isEmpty()) {
            addMachine(Impact.WARNING, ProblemKind.PLANNED_MAINTENANCE, maintained);
        }

        cluster.nodes().forEach(this::checkNode);
        for (MachineStatus machine : facts.snapshot().machines()) {
            if (machine.reachable()) {
                checkProcesses(machine);
                checkLinks(machine.name());
            } else if (!facts.isLost(machine.name())) {
                addMachine(Impact.WARNING, ProblemKind.MACHINE_SILENT, machine.name());
            }
        }

        checkBalancers();
        new OrderCheck(facts, problems).run();
        new TreeMap<>(facts.service().entryFaults()).forEach(this::addEntryFault);
        facts.addresses().forEach(this::checkAddress);
        facts.snapshot().machines().stream()
                .flatMap(machine -> machine.virtualIps().stream())
                .map(VirtualIpStatus::name)
                .distinct()
                .forEach(this::checkRouter);
    }

    private void checkNode(NodeStatus node) {
        String fault = facts.service().excluded().get(node.name());
        if (fault != null) {
            problems.add(Impact.WARNING, ProblemKind.NODE_EXCLUDED, node.name(), fault)
                    .explainsMachine(node.name());
            return;
        }

        // A platform file fixes the machines of each part, so no other machine replaces this one.
        Impact standby = facts.cluster().service() == null ? Impact.NOTICE : Impact.WARNING;
        switch (node.state()) {
            case UNCLEAN -> addMachine(facts.other(), ProblemKind.NODE_UNCLEAN, node.name());
            case OFFLINE ->
                    addMachine(
                            Impact.WARNING,
                            answers(node.name())
                                    ? ProblemKind.NODE_OFFLINE
                                    : ProblemKind.MACHINE_OFFLINE,
                            node.name());
            case PENDING -> addMachine(Impact.WARNING, ProblemKind.NODE_JOINING, node.name());
            case STANDBY -> addMachine(standby, ProblemKind.NODE_STANDBY, node.name());
            case MAINTENANCE ->
                    addMachine(Impact.NOTICE, ProblemKind.NODE_MAINTENANCE, node.name());
            case ONLINE -> {}
        }
    }

    private void addMachine(Impact impact, ProblemKind kind, String name) {
        problems.add(impact, kind, name).onMachines(List.of(name)).explainsMachine(name);
    }

    /** A link to a machine that is lost or silent belongs to the problem of that machine. */
    private void checkLinks(String name) {
        List<String> present =
                facts.reachable().stream()
                        .map(MachineStatus::name)
                        .filter(machine -> !facts.isLost(machine))
                        .toList();
        for (LinkStatus link : facts.node(name).map(NodeStatus::links).orElse(List.of())) {
            if (!link.up() && present.containsAll(List.of(name, link.to()))) {
                problems.add(
                        Impact.WARNING, ProblemKind.LINK_DOWN, name, link.to(), link.network());
            }
        }
    }

    private void checkProcesses(MachineStatus machine) {
        String name = machine.name();
        machine.dead()
                .forEach(process ->
                        problems.add(Impact.WARNING, ProblemKind.PROCESS_DEAD, name, process)
                                .onMachines(List.of(name)));
        machine.problems()
                .forEach(text -> problems.add(Impact.WARNING, ProblemKind.DAEMON, name, text));
        for (ProxyStatus proxy : machine.proxies()) {
            if (proxy.connectionLimit() > 0
                    && proxy.connections() > NEARLY_FULL * proxy.connectionLimit()) {
                problems.add(
                        Impact.WARNING,
                        ProblemKind.BALANCER_FULL,
                        name,
                        proxy.connections(),
                        proxy.connectionLimit());
            }
            ProxyStatus.Bugs bugs = proxy.bugs();
            if (bugs != null && bugs.ageMs() < BUG_NOTICE_MS) {
                problems.add(
                        Impact.WARNING, ProblemKind.BALANCER_BUG, name, bugs.count(), bugs.last());
            }
            proxy.certificates().forEach(certificate -> checkCertificate(name, certificate));
            for (FrontendStatus frontend : proxy.frontends()) {
                if (frontend.status().equals("FULL")) {
                    problems.add(
                            facts.essential(), ProblemKind.FRONTEND_FULL, name, frontend.name());
                } else if (!frontend.status().equals("OPEN")) {
                    problems.add(
                            Impact.NOTICE, ProblemKind.FRONTEND_STOPPED, name, frontend.name());
                }
            }
        }
    }

    private void addEntryFault(String machine, String reason) {
        boolean hasClients = facts.addressHolders().contains(machine) && !facts.isStandby();
        problems.add(
                        hasClients ? Impact.OUTAGE : Impact.WARNING,
                        hasClients ? ProblemKind.ENTRY_FAILS : ProblemKind.ENTRY_IMPAIRED,
                        machine,
                        reason)
                .onMachines(List.of(machine));
    }

    private void checkCertificate(String machine, CertificateStatus certificate) {
        if (certificate.order() != null && certificate.order().placeholder()) {
            return;
        }
        long leftMs = certificate.untilMs() - facts.snapshot().atMs();
        Instant until = Instant.ofEpochMilli(certificate.untilMs());
        if (leftMs < 0) {
            Set<String> holders = facts.addressHolders();
            boolean hasClients = holders.isEmpty() || holders.contains(machine);
            Impact impact = hasClients ? facts.essential() : Impact.WARNING;
            problems.add(
                    impact, ProblemKind.CERTIFICATE_EXPIRED, certificate.file(), machine, until);
        } else if (certificate.needsRenewal(facts.snapshot().atMs())) {
            problems.add(
                    Impact.WARNING, ProblemKind.CERTIFICATE_EXPIRES, certificate.file(), until);
        }
    }

    /** A balancer outlives its daemon, so that of a silent machine may still serve. */
    private void checkBalancers() {
        boolean anyMissing = false;
        boolean anyLeft = false;
        for (MachineStatus machine : facts.snapshot().machines()) {
            String name = machine.name();
            boolean expected = facts.service().balancers().contains(name);
            if (!machine.reachable()) {
                anyMissing |= expected;
                anyLeft |= (expected || !machine.proxies().isEmpty()) && !facts.isLost(name);
            } else if (!machine.proxies().isEmpty()) {
                anyLeft |= !onlyRoutesToDatabase(machine);
            } else if (expected) {
                anyMissing = true;
                Impact impact =
                        facts.addressHolders().contains(name) ? facts.essential() : Impact.WARNING;
                problems.add(impact, ProblemKind.BALANCER_SILENT, name).onMachines(List.of(name));
            } else {
                anyMissing |= machine.dead().contains("proxy");
            }
        }
        if (anyMissing && !anyLeft) {
            problems.add(facts.essential(), ProblemKind.NO_BALANCER);
        }
    }

    /** A platform's application machine has such a balancer unless it is part of the entry. */
    private boolean onlyRoutesToDatabase(MachineStatus machine) {
        return facts.cluster().service() != null
                && machine.proxies().stream()
                        .flatMap(proxy -> proxy.backends().stream())
                        .map(ProxyStatus.BackendStatus::name)
                        .toList()
                        .equals(List.of("database"));
    }

    private void checkAddress(ResourceStatus address) {
        boolean missing =
                facts.nodesOf(address.id()).stream()
                        .allMatch(node -> address.managed() && isExcludedAndSilent(node));
        if (missing && !facts.isStandby()) {
            problems.add(Impact.OUTAGE, ProblemKind.ADDRESS_MISSING, address.id())
                    .explainsResource(address.id());
        } else if (address.nodes().size() > 1) {
            problems.add(
                            Impact.OUTAGE,
                            ProblemKind.ADDRESS_DUPLICATED,
                            address.id(),
                            String.join(", ", address.nodes()))
                    .explainsResource(address.id());
        }
    }

    /**
     * Without its daemon, a machine with a faulty network keeps its addresses until daemon-timeout.
     */
    private boolean isExcludedAndSilent(String name) {
        return facts.service().excluded().containsKey(name) && !answers(name);
    }

    private boolean answers(String name) {
        return facts.reachable().stream().anyMatch(machine -> machine.name().equals(name));
    }

    /** A backup router hears a master, which may be on a machine outside the snapshot. */
    private void checkRouter(String name) {
        List<String> masters = routers(name, "MASTER");
        if (masters.size() > 1) {
            problems.add(
                    Impact.OUTAGE,
                    ProblemKind.ADDRESS_DUPLICATED,
                    name,
                    String.join(", ", masters));
        } else if (masters.isEmpty() && routers(name, "BACKUP").isEmpty()) {
            problems.add(Impact.OUTAGE, ProblemKind.ADDRESS_MISSING, name);
        }
        routers(name, "FAULT")
                .forEach(machine ->
                        problems.add(Impact.WARNING, ProblemKind.ADDRESS_FAULT, name, machine));
    }

    private List<String> routers(String name, String state) {
        Predicate<VirtualIpStatus> matches =
                router -> router.name().equals(name) && router.state().equals(state);
        return facts.reachable().stream()
                .filter(machine -> machine.virtualIps().stream().anyMatch(matches))
                .map(MachineStatus::name)
                .toList();
    }
}
