package io.aplomb.platform.apply;

import io.aplomb.api.platform.Action.ServerVerb;
import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.base.net.IpNetwork;
import io.aplomb.cluster.model.Element;
import io.aplomb.platform.compile.Definition;
import io.aplomb.platform.compile.DrillInstance;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.model.Application;
import io.aplomb.platform.model.Isolation;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.plan.Backlog;
import io.aplomb.platform.plan.Health;
import io.aplomb.platform.plan.Revision;
import io.aplomb.platform.plan.RunValue;
import io.aplomb.sites.node.SitePlatform;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The applications of a standby site's drill: one {@link DrillInstance} of each. The balancers keep
 * these in maintenance, so that no client that comes to this site writes to the copies. Each method
 * can be repeated.
 */
public record DrillApplications(Cluster cluster) {
    private static final Duration VALKEY_LIMIT = Duration.ofMinutes(2);

    /**
     * Creates the disabled resources, and returns their ids. It starts their temporary Valkeys.
     *
     * @param databaseMachine the machine of the drill's database server
     * @param outgoing the value of the site's option {@code drill-outgoing}
     */
    public List<String> add(Optional<String> databaseMachine, String outgoing)
            throws IOException, InterruptedException {
        List<Revision> revisions = cluster.local().read(RunValue.REVISIONS).all();
        Platform site =
                revisions.isEmpty()
                        ? null
                        : revisions.getLast().site(cluster.snapshot().self()).orElse(null);
        if (site == null) {
            return List.of();
        }
        Optional<DrillInstance.Server> server =
                databaseMachine.flatMap(machine ->
                        site.database()
                                .map(database ->
                                        new DrillInstance.Server(
                                                site.address(machine),
                                                DrillInstance.port(database))));
        Element cib = new Observer(cluster).cib();
        PlatformSnapshot snapshot = cluster.snapshot();
        List<String> ids = new ArrayList<>();
        for (Application application : site.applications()) {
            Instance instance =
                    Instance.of(cib, application.name()).stream()
                            .filter(DrillInstance::isPossible)
                            .min(
                                    Comparator.comparing(
                                            each -> Backlog.isAway(snapshot, cib, each.machine())))
                            .orElse(null);
            if (instance != null) {
                String machine =
                        instance.definition().machines().stream()
                                .min(
                                        Comparator.comparing(
                                                each -> Backlog.isAway(snapshot, cib, each)))
                                .orElseThrow();
                add(new DrillInstance(site, instance, machine, server, networks(outgoing)));
                ids.add(DrillInstance.id(application.name()));
            }
        }
        return List.copyOf(ids);
    }

    private void add(DrillInstance drill) throws IOException, InterruptedException {
        // The resource comes first, because it shows that the other changes must be undone.
        new Definitions(cluster).install(drill.definition());
        new Instances(cluster, cluster::report).set(drill.original(), ServerVerb.MAINTENANCE);
        for (Definition valkey : drill.valkeyDefinition().stream().toList()) {
            new Definitions(cluster).install(valkey);
            cluster.await(
                    VALKEY_LIMIT,
                    () ->
                            Health.location(cluster.snapshot(), valkey.id()).isPresent()
                                    ? Optional.empty()
                                    : Optional.of(
                                            "%s has not started; see: aplomb app logs %s"
                                                    .formatted(
                                                            valkey.id(),
                                                            drill.original().application())));
        }
    }

    private static Optional<List<IpNetwork>> networks(String option) throws IOException {
        if (option.equals(Isolation.ANY)) {
            return Optional.empty();
        }
        List<IpNetwork> networks = new ArrayList<>();
        for (String each : Stream.of(option.split(",")).filter(item -> !item.isEmpty()).toList()) {
            networks.add(
                    Optional.ofNullable(IpNetwork.parse(each))
                            .orElseThrow(() ->
                                    new IOException(
                                            "drill-outgoing: %s is not a network"
                                                    .formatted(each))));
        }
        return Optional.of(networks);
    }

    /** Waits for the health page of each application, for up to its start timeout. */
    public SitePlatform.Checks check() throws IOException, InterruptedException {
        Element cib = new Observer(cluster).cib();
        List<String> failures = new ArrayList<>();
        List<String> others = new ArrayList<>();
        for (String name : applications(cib)) {
            if (Definition.find(cib, DrillInstance.id(name)).isEmpty()) {
                others.add(name + " was not started, because it takes no variables");
                continue;
            }
            Instance any =
                    Instance.of(cib, name).stream()
                            .filter(DrillInstance::isPossible)
                            .findFirst()
                            .orElseThrow();
            cluster.poll(Duration.ofSeconds(any.startTimeoutS()), () -> problem(cib, name))
                    .ifPresentOrElse(
                            problem ->
                                    failures.add(
                                            "%s: %s; see: aplomb app logs %1$s"
                                                    .formatted(name, problem)),
                            () ->
                                    others.add(
                                            "%s passes its health check at %s"
                                                    .formatted(name, any.health().getPath())));
        }
        return new SitePlatform.Checks(
                failures.isEmpty(), Stream.concat(failures.stream(), others.stream()).toList());
    }

    private Optional<String> problem(Element cib, String application) throws IOException {
        if (Health.isActive(cluster.snapshot())) {
            throw new IOException("the drill has ended, because the ticket has moved");
        }
        String machine =
                Health.location(cluster.snapshot(), DrillInstance.id(application)).orElse(null);
        if (machine == null) {
            return Optional.of("it is not running");
        }
        return cluster.machine(machine)
                .check(
                        Instance.of(cib, application).stream()
                                .filter(DrillInstance::isPossible)
                                .filter(instance ->
                                        instance.machine().isEmpty()
                                                || instance.machine().equals(machine))
                                .findFirst()
                                .orElseThrow());
    }

    /** Stops and removes the resources, and ends the maintenance. */
    public void remove() throws IOException {
        Element cib = new Observer(cluster).cib();
        for (String name : running(cib)) {
            String id = DrillInstance.id(name);
            new Definitions(cluster).install(Definition.find(cib, id).orElseThrow().disabled());
            for (Instance instance : Instance.of(cib, name)) {
                new Instances(cluster, cluster::report).set(instance, ServerVerb.READY);
            }
            new Definitions(cluster).delete(DrillInstance.valkeyId(name));
            new Definitions(cluster).delete(id);
        }
    }

    /** Returns the applications of which a CIB has a resource of a drill. */
    public static List<String> running(Element cib) {
        return applications(cib).stream()
                .filter(name -> Definition.find(cib, DrillInstance.id(name)).isPresent())
                .toList();
    }

    private static List<String> applications(Element cib) {
        return Instance.all(cib).stream().map(Instance::application).distinct().toList();
    }
}
