package io.aplomb.platform.node;

import io.aplomb.api.platform.ApplicationStatus;
import io.aplomb.api.platform.ClusterOverview;
import io.aplomb.api.platform.DatabaseStatus;
import io.aplomb.api.platform.MachineStatus;
import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.api.platform.ProxyStatus;
import io.aplomb.host.metrics.PrometheusWriter;
import io.aplomb.sites.cli.SiteMetrics;
import io.aplomb.storage.backup.cli.BackupMetrics;
import io.aplomb.storage.mirror.cli.MirrorMetrics;
import io.aplomb.storage.volume.cli.VolumeMetrics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The Prometheus metrics of a whole site. Those that a balancer or a database also serves by itself
 * keep their names, and get the label {@code machine}. Not thread-safe.
 */
final class PlatformMetrics {
    private static final double MS_PER_S = 1000;

    private final PrometheusWriter writer = new PrometheusWriter();
    private final Map<String, PrometheusWriter.Metric> declared = new HashMap<>();

    /** The labels of the samples of one object. */
    private final class Samples {
        private final String prefix;
        private final List<String> labels;

        Samples(String prefix, String... labels) {
            this.prefix = prefix;
            this.labels = List.of(labels);
        }

        void flag(String name, String help, boolean value) {
            number(name, help, value ? 1 : 0);
        }

        void seconds(String name, String help, long valueMs) {
            metric(name + "_seconds", help).add(valueMs / MS_PER_S, labels);
        }

        void number(String name, String help, long value, String... moreLabels) {
            metric(name, help).add((double) value, labels, moreLabels);
        }

        private PrometheusWriter.Metric metric(String name, String help) {
            return declared.computeIfAbsent(
                    prefix + name,
                    all ->
                            all.endsWith("_total")
                                    ? writer.counter(all, help)
                                    : writer.gauge(all, help));
        }
    }

    private PlatformMetrics() {}

    /** Returns the page, in the text format. */
    static String page(PlatformSnapshot snapshot, List<ApplicationStatus> applications) {
        PlatformMetrics page = new PlatformMetrics();
        snapshot.machines().forEach(page::machine);
        applications.forEach(page::application);
        ClusterOverview cluster = snapshot.cluster();
        if (cluster == null) {
            return page.writer.text();
        }
        page.cluster(snapshot.name(), cluster);
        cluster.databases().forEach(page::database);
        return page.writer.text()
                + VolumeMetrics.page(cluster.volumes())
                + MirrorMetrics.page(cluster.mirrors())
                + BackupMetrics.page(cluster.backups())
                + Optional.ofNullable(cluster.site()).map(SiteMetrics::page).orElse("");
    }

    private void cluster(String name, ClusterOverview cluster) {
        new Samples("aplomb_cluster_", "cluster", name)
                .flag("quorum", "Whether a majority of the voters is present.", cluster.quorum());
        for (ClusterOverview.NodeStatus node : cluster.nodes()) {
            new Samples("aplomb_node_", "machine", node.name())
                    .flag(
                            "online",
                            "Whether the node is online, and not on standby or in maintenance.",
                            node.state() == ClusterOverview.NodeState.ONLINE);
        }
        for (ClusterOverview.ResourceStatus resource : cluster.resources()) {
            for (String node : resource.nodes()) {
                new Samples("aplomb_resource_", "resource", resource.id(), "machine", node)
                        .number(
                                "role",
                                "Its role on a machine, in a label.",
                                1,
                                "role",
                                resource.role());
            }
        }
    }

    private void machine(MachineStatus machine) {
        Samples samples = new Samples("aplomb_machine_", "machine", machine.name());
        samples.flag("up", "Whether its daemon answers.", machine.reachable());
        if (machine.reachable()) {
            samples.number("memory_bytes", "Its memory.", machine.memoryBytes());
            samples.number(
                    "memory_available_bytes",
                    "The memory that is available without swapping.",
                    machine.memoryFreeBytes());
            machine.proxies().forEach(proxy -> balancer(machine.name(), proxy));
        }
    }

    private void balancer(String machine, ProxyStatus proxy) {
        for (ProxyStatus.FrontendStatus each : proxy.frontends()) {
            Samples samples =
                    new Samples("haproxy_frontend_", "machine", machine, "proxy", each.name());
            traffic(samples, each.traffic());
            samples.number("http_requests_total", "The HTTP requests.", each.traffic().requests());
        }
        for (ProxyStatus.BackendStatus backend : proxy.backends()) {
            Samples samples =
                    new Samples("haproxy_backend_", "machine", machine, "proxy", backend.name());
            traffic(samples, backend.traffic());
            samples.number(
                    "http_requests_total", "The HTTP requests.", backend.traffic().requests());
            samples.number(
                    "current_queue", "The requests that wait for a server.", backend.queued());
            backend.servers().forEach(each -> server(machine, backend.name(), each));
        }
        for (ProxyStatus.CacheStatus cache : proxy.caches()) {
            Samples samples =
                    new Samples("aplomb_cache_", "machine", machine, "cache", cache.name());
            samples.number("hits_total", "The requests that got a fresh object.", cache.hits());
            samples.number("misses_total", "The lookups that found none.", cache.misses());
        }
    }

    private void server(String machine, String backend, ProxyStatus.ServerStatus server) {
        Samples samples =
                new Samples(
                        "haproxy_server_",
                        "machine",
                        machine,
                        "proxy",
                        backend,
                        "server",
                        server.name());
        traffic(samples, server.traffic());
        String status = server.status().equals("no check") ? "UP" : server.status();
        for (String state : List.of("UP", "DOWN", "MAINT", "DRAIN", "NOLB")) {
            samples.number(
                    "status",
                    "Whether it has a state.",
                    status.startsWith(state) ? 1 : 0,
                    "state",
                    state);
        }
        samples.seconds(
                "response_time_average",
                "The mean of the last 1024 requests.",
                server.responseMs());
    }

    private static void traffic(Samples samples, ProxyStatus.Traffic traffic) {
        samples.number("current_sessions", "The open sessions.", traffic.sessions());
        samples.number("bytes_in_total", "The bytes of requests.", traffic.bytesIn());
        samples.number("bytes_out_total", "The bytes of responses.", traffic.bytesOut());
        String help = "The responses with an error, by class.";
        samples.number("http_responses_total", help, traffic.clientErrors(), "code", "4xx");
        samples.number("http_responses_total", help, traffic.serverErrors(), "code", "5xx");
    }

    private void database(DatabaseStatus set) {
        Samples samples = new Samples("aplomb_database_", "database", set.name());
        samples.flag(
                "protected",
                "Whether a replica can take over automatically.",
                set.protectedByReplica());
        samples.number("epoch", "The number of the current election.", set.epoch());
        for (DatabaseStatus.DatabaseMember member : set.members()) {
            Samples own =
                    new Samples(
                            "aplomb_database_", "database", set.name(), "machine", member.node());
            own.flag(
                    "primary",
                    "Whether this node gets writes.",
                    set.hasPrimary() && member.node().equals(set.primary()));
            own.flag(
                    "streaming",
                    "Whether this node is a replica that is up to date.",
                    member.state() == DatabaseStatus.MemberState.STREAMING);
            if (member.lagMs() >= 0) {
                own.seconds(
                        "lag",
                        "The age of the last heartbeat row that was applied.",
                        member.lagMs());
            }
        }
    }

    private void application(ApplicationStatus application) {
        Samples samples = new Samples("aplomb_application_", "application", application.name());
        samples.number("release", "The release in use; 0 during a rollout.", application.release());
        samples.flag(
                "maintenance", "Whether its maintenance page is shown.", application.maintenance());
        for (ClusterOverview.ResourceStatus each :
                Stream.concat(application.instances().stream(), application.workers().stream())
                        .toList()) {
            samples.number(
                    "process_up",
                    "Whether an instance or a worker is running.",
                    each.role().equals("Started") ? 1 : 0,
                    "resource",
                    each.id());
        }
        for (ApplicationStatus.JobStatus job : application.jobs()) {
            Samples own =
                    new Samples(
                            "aplomb_job_", "application", application.name(), "resource", job.id());
            own.seconds(
                    "last_start_timestamp",
                    "When the last run began; 0 if none has.",
                    job.startedAtMs());
            own.seconds(
                    "last_missed_timestamp",
                    "When a run was last missed; 0 if none was.",
                    job.missedAtMs());
            own.flag("running", "Whether a run is in progress.", job.running());
            own.flag("failed", "Whether the last run has failed.", !job.failure().isEmpty());
        }
    }
}
