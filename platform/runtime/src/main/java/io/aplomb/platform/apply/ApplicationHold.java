package io.aplomb.platform.apply;

import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.cluster.model.Element;
import io.aplomb.platform.compile.Definition;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.compile.MaintenancePages;
import io.aplomb.platform.plan.Backlog;
import io.aplomb.platform.plan.ClusterChange;
import io.aplomb.platform.plan.Health;
import io.aplomb.platform.plan.RunValue;
import io.aplomb.platform.restore.RestoreRequest;
import io.aplomb.platform.restore.RestoreScope;
import io.aplomb.platform.restore.RestoreState;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The stop of some applications for a restore, and their start. The {@link RestoreState} names what
 * is held from before it stops, so either can be repeated. What an administrator has disabled, or
 * has put in maintenance, stays so.
 */
record ApplicationHold(Cluster cluster, Consumer<String> out) {
    /** The time for the cluster's status, and for the balancers' checks. */
    private static final Duration STATUS_LIMIT = Duration.ofSeconds(60);

    /** Shows a maintenance page, and stops the instances, the workers and the jobs. */
    void begin(RestoreRequest request, byte[] page) throws IOException, InterruptedException {
        List<String> applications = request.applications();
        out.accept("Stopping " + String.join(", ", applications));
        Element cib = new Observer(cluster).cib();
        List<String> all =
                applications.stream()
                        .flatMap(name -> RestoreScope.definitions(cib, name))
                        .map(Definition::id)
                        .toList();
        Collection<String> balancers =
                cluster.local().applications().files(Desired.HAPROXY).values();
        Set<String> shown = MaintenancePages.in(balancers).applications();
        List<String> pages =
                applications.stream()
                        .filter(name -> !shown.contains(name))
                        .filter(name ->
                                balancers.stream()
                                        .anyMatch(text -> MaintenancePages.fits(text, name)))
                        .toList();
        List<String> enabled = all.stream().filter(id -> !Definition.isHeld(cib, id)).toList();
        cluster.local()
                .update(RunValue.RESTORE, known -> known.holding(enabled, pages, request.undo()));
        for (String name : pages) {
            new MaintenanceSwitch(cluster, name).on(page);
        }
        List<String> stopped = cluster.local().read(RunValue.RESTORE).stopped();
        if (!stopped.isEmpty()) {
            cluster.change(new ClusterChange.Disable(stopped));
        }
        cluster.await(STATUS_LIMIT, () -> running(all));
    }

    private Optional<String> running(List<String> resources) throws IOException {
        PlatformSnapshot snapshot = cluster.snapshot();
        return resources.stream()
                .filter(id ->
                        Health.resource(snapshot, id)
                                .filter(status -> !status.role().equals("Stopped"))
                                .isPresent())
                .map("%s has not stopped"::formatted)
                .findFirst();
    }

    /**
     * Starts what is held, and admits the clients once the instances have been checked. The hold
     * ends even if some fail, because it refuses the commands that could repair them.
     *
     * @return the problems of the instances that do not serve
     */
    List<String> end() throws IOException, InterruptedException {
        List<String> stopped = cluster.local().read(RunValue.RESTORE).stopped();
        return release(
                Instance.all(new Observer(cluster).cib()).stream()
                        .filter(each -> stopped.contains(each.id()))
                        .toList());
    }

    /** Like {@link #end}, but waits only for some instances. */
    List<String> release(List<Instance> awaited) throws IOException, InterruptedException {
        RestoreState state = cluster.local().read(RunValue.RESTORE);
        Element cib = new Observer(cluster).cib();
        for (String id : state.stopped()) {
            if (Definition.find(cib, id).isPresent()) {
                cluster.change(new ClusterChange.Enable(id));
            }
        }
        List<String> problems = new ArrayList<>();
        List<Instance> healthy = new ArrayList<>();
        for (Instance instance : awaited) {
            out.accept("Starting " + instance.id());
            try {
                new Instances(cluster, line -> out.accept(Applier.INDENT + line)).start(instance);
                healthy.add(instance);
            } catch (IOException unhealthy) {
                problems.add(
                        "%s does not serve: %s".formatted(instance.id(), unhealthy.getMessage()));
            }
        }
        cluster.poll(STATUS_LIMIT, () -> unreached(healthy, cib)).ifPresent(problems::add);
        for (String name : state.pages()) {
            new MaintenanceSwitch(cluster, name).off();
        }
        cluster.local().update(RunValue.RESTORE, RestoreState::ended);
        return problems;
    }

    private Optional<String> unreached(List<Instance> instances, Element cib) throws IOException {
        PlatformSnapshot snapshot = cluster.snapshot();
        return instances.stream()
                .filter(each -> !Backlog.isAway(snapshot, cib, each.machine()))
                .filter(each ->
                        !Health.servers(snapshot, each).isEmpty()
                                && !Health.isServing(snapshot, each))
                .map(each -> "the balancers do not use %s yet".formatted(each.id()))
                .findFirst();
    }
}
