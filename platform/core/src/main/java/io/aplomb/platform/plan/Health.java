package io.aplomb.platform.plan;

import io.aplomb.api.platform.ClusterOverview;
import io.aplomb.api.platform.ClusterOverview.NodeState;
import io.aplomb.api.platform.DatabaseStatus;
import io.aplomb.api.platform.MachineStatus;
import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.api.platform.ProxyStatus;
import io.aplomb.api.platform.ProxyStatus.ServerStatus;
import io.aplomb.api.platform.SiteStatus;
import io.aplomb.api.platform.SiteStatus.SiteStep;
import io.aplomb.api.platform.VolumeStatus;
import io.aplomb.api.verdict.PlatformProblem;
import io.aplomb.api.verdict.PlatformVerdict;
import io.aplomb.api.verdict.ProblemKind;
import io.aplomb.cluster.model.Element;
import io.aplomb.platform.compile.Definition;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.model.Database;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.model.SharedFiles;
import io.aplomb.platform.model.Valkey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The questions about a platform's state that a snapshot answers. */
public final class Health {
    /** The problems of a replica set that end when all its servers have taken their roles. */
    private static final Set<ProblemKind> ROLE_PROBLEMS =
            Set.of(
                    ProblemKind.DATABASE_DOWN,
                    ProblemKind.DATABASE_MEMBER_STATE,
                    ProblemKind.DATABASE_ALONE);

    private Health() {}

    /** An instance as one load balancer sees it. */
    public record Server(String balancer, String backend, ServerStatus status) {
        /** Returns whether it gets requests, and has passed its last check. */
        public boolean isUp() {
            return status.status().equals("UP") || status.status().equals("no check");
        }

        private boolean isUnproven() {
            return status.status().startsWith("DOWN") || (isUp() && status.awaitsFirstCheck());
        }

        /** Returns whether it gets no requests, and has finished those that it had. */
        public boolean isDrained() {
            return status.status().startsWith("MAINT")
                    && status.traffic().sessions() == 0
                    && status.queued() == 0;
        }
    }

    /** Returns the servers that lead to an instance, also in the user's own haproxy.cfg. */
    public static List<Server> servers(PlatformSnapshot snapshot, Instance instance) {
        List<Server> servers = new ArrayList<>();
        for (MachineStatus machine : snapshot.machines()) {
            for (ProxyStatus proxy :
                    machine.reachable() ? machine.proxies() : List.<ProxyStatus>of()) {
                for (ProxyStatus.BackendStatus backend : proxy.backends()) {
                    backend.servers().stream()
                            .filter(instance.served()::isBehind)
                            .forEach(each ->
                                    servers.add(new Server(machine.name(), backend.name(), each)));
                }
            }
        }
        return servers;
    }

    /** Returns whether the balancers have an instance, and all of them can use it. */
    public static boolean isServing(PlatformSnapshot snapshot, Instance instance) {
        List<Server> servers = servers(snapshot, instance);
        return !servers.isEmpty() && servers.stream().allMatch(Server::isUp);
    }

    /** Returns why an application cannot serve, if all its instances fail on all balancers. */
    public static Optional<String> failedChecks(
            PlatformSnapshot snapshot, List<Instance> instances) {
        List<Server> servers =
                instances.stream().flatMap(each -> servers(snapshot, each).stream()).toList();
        if (servers.isEmpty() || !servers.stream().allMatch(Server::isUnproven)) {
            return Optional.empty();
        }
        return Optional.of(
                "%s has started, but its page %s fails the checks of the balancers (%s); if it is slow, name a faster one in 'health'"
                        .formatted(
                                instances.getFirst().application(),
                                Instance.target(instances.getFirst().health()),
                                servers.getFirst().status().check()));
    }

    /** Returns whether the cluster runs applications, which a standby site does not. */
    public static boolean isActive(PlatformSnapshot snapshot) {
        return cluster(snapshot)
                .map(ClusterOverview::site)
                .map(site -> site.holder().equals(site.name()))
                .orElse(true);
    }

    /** Returns whether a site has the ticket, and has started its applications. */
    public static boolean isServingSite(PlatformSnapshot snapshot) {
        return cluster(snapshot)
                .map(ClusterOverview::site)
                .filter(site -> site.step() == SiteStep.ACTIVE)
                .isPresent();
    }

    /**
     * Returns what keeps the standby site from following the active one; empty if nothing does.
     *
     * @param maxLagMs the greatest acceptable lag of a copy
     */
    public static Optional<String> linkProblem(PlatformSnapshot snapshot, long maxLagMs) {
        SiteStatus site = cluster(snapshot).map(ClusterOverview::site).orElse(null);
        if (site == null) {
            return Optional.of("the sites are not linked");
        }
        if (site.isPeerSilent()
                || !List.of(site.step(), site.peerStep())
                        .containsAll(List.of(SiteStep.ACTIVE, SiteStep.STANDBY))) {
            return Optional.of(
                    "%s is %s, and %s is %s"
                            .formatted(
                                    site.name(), site.step(), site.peer(), site.currentPeerStep()));
        }
        Stream<String> late =
                site.copies().stream()
                        .filter(each -> each.lagMs() < 0 || each.lagMs() > maxLagMs)
                        .map(each ->
                                "the lag of %s is %s".formatted(each.subject(), each.lagText()));
        return Stream.concat(site.problems().stream(), late).findFirst();
    }

    private static Optional<ClusterOverview> cluster(PlatformSnapshot snapshot) {
        return Optional.ofNullable(snapshot.cluster());
    }

    /** Returns the status of a resource. */
    public static Optional<ClusterOverview.ResourceStatus> resource(
            PlatformSnapshot snapshot, String id) {
        return cluster(snapshot).stream()
                .flatMap(each -> each.resources().stream())
                .filter(each -> each.id().equals(id))
                .findFirst();
    }

    /** Returns the machine on which a resource has started. */
    public static Optional<String> location(PlatformSnapshot snapshot, String id) {
        return resource(snapshot, id)
                .filter(each -> each.role().equals("Started"))
                .flatMap(each -> each.nodes().stream().findFirst());
    }

    /** Returns whether a resource is not running, after a failure. */
    static boolean hasFailed(PlatformSnapshot snapshot, String id) {
        return location(snapshot, id).isEmpty()
                && resource(snapshot, id).filter(each -> !each.trouble().isEmpty()).isPresent();
    }

    /** Returns whether a resource is not running, after an error that a retry does not correct. */
    public static boolean hasHardError(PlatformSnapshot snapshot, String id) {
        return location(snapshot, id).isEmpty()
                && resource(snapshot, id)
                        .filter(ClusterOverview.ResourceStatus::hardError)
                        .isPresent();
    }

    /** Returns the status of the platform's replica set. */
    public static Optional<DatabaseStatus> database(PlatformSnapshot snapshot) {
        return set(snapshot, Database.SET);
    }

    /** Returns the status of the applications' Valkey sets. */
    static List<DatabaseStatus> valkeys(PlatformSnapshot snapshot) {
        return cluster(snapshot).stream()
                .flatMap(cluster -> cluster.databases().stream())
                .filter(set -> set.name().startsWith(Valkey.PREFIX))
                .toList();
    }

    /** Returns the status of the platform's database and of its Valkey sets. */
    public static List<DatabaseStatus> sets(PlatformSnapshot snapshot) {
        return Stream.concat(database(snapshot).stream(), valkeys(snapshot).stream()).toList();
    }

    /** Returns the name of a replica set in a message. */
    public static String title(String set) {
        return set.equals(Database.SET) ? "the database" : set;
    }

    /** Returns the status of a replica set. */
    public static Optional<DatabaseStatus> set(PlatformSnapshot snapshot, String name) {
        return cluster(snapshot).stream()
                .flatMap(each -> each.databases().stream())
                .filter(each -> each.name().equals(name))
                .findFirst();
    }

    /** Returns the status of the platform's volume. */
    public static Optional<VolumeStatus> volume(PlatformSnapshot snapshot) {
        return cluster(snapshot).stream()
                .flatMap(each -> each.volumes().stream())
                .filter(each -> each.name().equals(SharedFiles.VOLUME))
                .findFirst();
    }

    /**
     * Returns what keeps the database from serving with all its replicas; empty if nothing does.
     */
    public static Optional<String> databaseProblem(PlatformSnapshot snapshot) {
        return setProblem(snapshot, Database.SET);
    }

    static Optional<String> setProblem(PlatformSnapshot snapshot, String name) {
        if (set(snapshot, name).isEmpty()) {
            return Optional.of(title(name) + " does not exist");
        }
        return PlatformVerdict.of(snapshot).shortfalls().stream()
                .filter(problem ->
                        ROLE_PROBLEMS.contains(problem.kind()) && problem.subject().equals(name))
                .max(Comparator.comparing(problem -> problem.kind() != ProblemKind.DATABASE_ALONE))
                .map(PlatformProblem::text);
    }

    /**
     * Returns the shortfalls of the verdict. If it has none, returns the parts of the file that the
     * cluster lacks or has not started.
     */
    public static List<String> problems(Desired desired, PlatformSnapshot snapshot) {
        List<PlatformProblem> shortfalls = PlatformVerdict.of(snapshot).shortfalls();
        if (!shortfalls.isEmpty()) {
            return shortfalls.stream().map(PlatformProblem::text).toList();
        }
        List<String> resources = new ArrayList<>();
        desired.address().ifPresent(_ -> resources.add(Desired.ADDRESS));
        desired.ipv6Address().ifPresent(_ -> resources.add(Desired.IPV6_ADDRESS));
        if (isActive(snapshot)) {
            desired.instances().forEach(instance -> resources.add(instance.id()));
            desired.background().forEach(worker -> resources.add(worker.id()));
        }
        return Stream.concat(
                        clusterProblem(desired.platform(), snapshot).stream(),
                        resources.stream()
                                .filter(id -> location(snapshot, id).isEmpty())
                                .map(id -> id + " is not running"))
                .toList();
    }

    /**
     * Returns the shortfalls of the verdict, except a planned maintenance, the lack of any
     * application, and the resources and applications that an administrator has disabled or made
     * unmanaged.
     */
    public static List<PlatformProblem> unplannedShortfalls(
            PlatformSnapshot snapshot, Element cib) {
        return PlatformVerdict.of(snapshot).shortfalls().stream()
                .filter(problem -> problem.kind() != ProblemKind.PLANNED_MAINTENANCE)
                .filter(problem -> problem.kind() != ProblemKind.NO_APPLICATION)
                .filter(problem -> !isHeld(cib, problem.subject()))
                .toList();
    }

    private static boolean isHeld(Element cib, String subject) {
        List<Instance> instances = Instance.of(cib, subject);
        return instances.isEmpty()
                ? Definition.isHeld(cib, subject)
                : instances.stream()
                        .allMatch(instance ->
                                instance.isFileServer() || Definition.isHeld(cib, instance.id()));
    }

    /** Returns the ways on for a change that a machine in standby prevents. */
    public static String standbyAdvice(String machine) {
        return "%1$s is in standby; turn it off, or return it to service: aplomb maintain --end %1$s"
                .formatted(machine);
    }

    /** Returns what keeps the cluster from working with all machines; empty if nothing does. */
    public static Optional<String> clusterProblem(Platform platform, PlatformSnapshot snapshot) {
        List<String> absent =
                platform.machines().keySet().stream()
                        .filter(name ->
                                !isOnline(snapshot, name)
                                        || snapshot.machines().stream()
                                                .noneMatch(each ->
                                                        each.name().equals(name)
                                                                && each.reachable()))
                        .toList();
        return absent.isEmpty()
                ? cluster(snapshot).map(ClusterOverview::trouble).filter(text -> !text.isEmpty())
                : Optional.of("the cluster lacks " + String.join(", ", absent));
    }

    /** Returns whether the cluster has a machine as an online member. */
    public static boolean isOnline(PlatformSnapshot snapshot, String name) {
        return cluster(snapshot).stream()
                .flatMap(each -> each.nodes().stream())
                .anyMatch(each -> each.name().equals(name) && each.state() == NodeState.ONLINE);
    }

    static Optional<String> problem(PlatformSnapshot snapshot, Instance instance) {
        if (location(snapshot, instance.id()).isEmpty()) {
            return Optional.of(instance.id() + " is not running");
        }
        return servers(snapshot, instance).stream()
                .filter(each -> !each.isUp())
                .map(each ->
                        "%s is %s for the balancer on %s"
                                .formatted(instance.id(), each.status().status(), each.balancer()))
                .findFirst();
    }
}
