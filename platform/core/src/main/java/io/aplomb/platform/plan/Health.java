package io.aplomb.platform.plan;

import io.aplomb.api.platform.ClusterOverview;
import io.aplomb.api.platform.ClusterOverview.NodeState;
import io.aplomb.api.platform.DatabaseStatus;
import io.aplomb.api.platform.DatabaseStatus.DatabasePhase;
import io.aplomb.api.platform.DatabaseStatus.MemberState;
import io.aplomb.api.platform.MachineStatus;
import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.api.platform.ProxyStatus;
import io.aplomb.api.platform.ProxyStatus.ServerStatus;
import io.aplomb.api.platform.SiteStatus;
import io.aplomb.api.platform.SiteStatus.SiteStep;
import io.aplomb.api.platform.VolumeStatus;
import io.aplomb.api.platform.VolumeStatus.VolumeState;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.model.Database;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.model.SharedFiles;
import io.aplomb.platform.model.Valkey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The questions about a platform's state that a snapshot answers. */
public final class Health {
    /** The OCF exit codes 2 to 6, and the like, as a resource's status describes them. */
    private static final Pattern HARD_ERROR =
            Pattern.compile(
                    " returned '(invalid parameter|unimplemented feature|insufficient privileges|not installed|not configured)'"
                            + "| could not be executed \\((NOT SUPPORTED|Hard error|Fatal error|Not installed)");

    private Health() {}

    /** An instance as one load balancer sees it. */
    public record Server(String balancer, String backend, ServerStatus status) {
        /** Returns whether it gets requests, and has passed its last check. */
        public boolean isUp() {
            return status.status().equals("UP") || status.status().equals("no check");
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
                            .forEach(
                                    each ->
                                            servers.add(
                                                    new Server(
                                                            machine.name(), backend.name(), each)));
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
                        .map(
                                each ->
                                        "the lag of %s is %s"
                                                .formatted(each.subject(), each.lagText()));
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
                        .filter(each -> HARD_ERROR.matcher(each.trouble()).find())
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
        DatabaseStatus status = set(snapshot, name).orElse(null);
        if (status == null || !(status.phase() == DatabasePhase.SERVING || status.isPassive())) {
            return Optional.of(title(name) + " has no primary");
        }
        return status.members().stream()
                .filter(
                        each ->
                                !each.node().equals(status.primary())
                                        && each.state() != MemberState.STREAMING)
                .map(
                        each ->
                                title(name)
                                        + "'s replica on %s is %s"
                                                .formatted(each.node(), each.state())
                                        + (each.problem().isEmpty() ? "" : ": " + each.problem()))
                .findFirst()
                .or(
                        () ->
                                Optional.of(title(name) + " would not fail over")
                                        .filter(
                                                _ ->
                                                        !status.isPassive()
                                                                && status.members().size() > 1
                                                                && !status.protectedByReplica()));
    }

    /** Returns everything by which a platform falls short of its full redundancy. */
    public static List<String> problems(Desired desired, PlatformSnapshot snapshot) {
        Platform platform = desired.platform();
        List<String> problems = new ArrayList<>();
        clusterProblem(platform, snapshot).ifPresent(problems::add);
        if (desired.address().isPresent() && location(snapshot, Desired.ADDRESS).isEmpty()) {
            problems.add("no machine has the address " + platform.entry().address());
        }
        if (desired.ipv6Address().isPresent()
                && location(snapshot, Desired.IPV6_ADDRESS).isEmpty()) {
            problems.add("no machine has the IPv6 address");
        }
        for (MachineStatus machine : snapshot.machines()) {
            if (!desired.file(machine.name(), Desired.HAPROXY).isEmpty()
                    && machine.proxies().isEmpty()) {
                problems.add("the load balancer of %s is not running".formatted(machine.name()));
            }
        }
        if (isActive(snapshot)) {
            desired.instances().forEach(each -> problem(snapshot, each).ifPresent(problems::add));
            desired.background().stream()
                    .filter(each -> location(snapshot, each.id()).isEmpty())
                    .forEach(each -> problems.add(each.id() + " is not running"));
        }
        platform.database().flatMap(_ -> databaseProblem(snapshot)).ifPresent(problems::add);
        platform.valkeys()
                .forEach(valkey -> setProblem(snapshot, valkey.set()).ifPresent(problems::add));
        volume(snapshot)
                .filter(each -> each.state() != VolumeState.HEALTHY)
                .ifPresent(each -> problems.add("the shared files are " + each.state()));
        return problems;
    }

    /** Returns what keeps the cluster from working with all machines; empty if nothing does. */
    public static Optional<String> clusterProblem(Platform platform, PlatformSnapshot snapshot) {
        List<String> absent =
                platform.machines().keySet().stream()
                        .filter(
                                name ->
                                        !isOnline(snapshot, name)
                                                || snapshot.machines().stream()
                                                        .noneMatch(
                                                                each ->
                                                                        each.name().equals(name)
                                                                                && each
                                                                                        .reachable()))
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
                .map(
                        each ->
                                "%s is %s for the balancer on %s"
                                        .formatted(
                                                instance.id(),
                                                each.status().status(),
                                                each.balancer()))
                .findFirst();
    }
}
