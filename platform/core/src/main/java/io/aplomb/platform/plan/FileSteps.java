package io.aplomb.platform.plan;

import io.aplomb.platform.compile.BalancerFile;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.compile.LogFiles;
import io.aplomb.platform.compile.MaintenancePages;
import io.aplomb.platform.compile.PlatformOperation;
import io.aplomb.platform.compile.ValkeyRoutes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/** The part of a plan for the configuration files of the balancers and caches. Not thread-safe. */
final class FileSteps {
    /** The accounts that a data plane runs as, in the order of its preference. */
    static final List<String> DATA_PLANE = List.of("aplomb", "nobody");

    private final Draft draft;
    private final Desired desired;
    private final MaintenancePages maintenance;

    /** The texts after the steps so far, where they differ from the observed ones. */
    private final Map<Place, String> written = new HashMap<>();

    /** Whether the former instances, which need the route to the database, have been removed. */
    private boolean retired;

    private record Place(String machine, String file) {}

    private record Change(String previous, String text) {}

    FileSteps(Draft draft) {
        this.draft = draft;
        this.desired = draft.desired;
        this.maintenance =
                MaintenancePages.in(
                        draft.observed.machines().keySet().stream()
                                .map(machine -> draft.observed.file(machine, Desired.HAPROXY))
                                .toList());
    }

    void accessLogs() {
        for (String machine : desired.platform().entry().balancers()) {
            if (!desired.accessRing(machine).isEmpty()) {
                draft.perform(
                        new PlatformOperation.OwnDirectory(
                                "access-log:" + machine,
                                machine,
                                LogFiles.ACCESS_DIRECTORY,
                                DATA_PLANE));
            }
        }
    }

    /**
     * Adds only the route, because the instances need it before the balancers may use them. A new
     * file also gets the access log, whose later addition would replace the balancer's process.
     */
    void routeToDatabase() {
        String route = desired.databaseRoute();
        configure(
                Desired.HAPROXY,
                desired.platform().applicationMachines(),
                machine -> {
                    String text = current(machine, Desired.HAPROXY);
                    String valkey = ValkeyRoutes.of(desired.platform(), machine);
                    if (text.isEmpty() && !valkey.isEmpty()) {
                        text = Desired.MARKER + desired.accessRing(machine);
                    }
                    // A route with other options is replaced later, with the whole file.
                    String routed =
                            text.contains(route)
                                            || (text.contains(Desired.MARKER)
                                                    && text.contains("\nlisten database\n"))
                                    ? text
                                    : text
                                            + (text.contains(Desired.MARKER) ? "" : Desired.MARKER)
                                            + (text.isEmpty() ? desired.accessRing(machine) : "")
                                            + route;
                    return ValkeyRoutes.copied(valkey, routed);
                },
                false);
    }

    /**
     * No page suits both versions of an application whose health check changes. So the balancers
     * only connect until they get the new page, and each new instance is checked as it starts.
     */
    void suspendHealthPages(Set<String> applications) {
        configure(
                Desired.HAPROXY,
                desired.platform().entry().balancers(),
                machine -> {
                    BalancerFile file = new BalancerFile(current(machine, Desired.HAPROXY));
                    for (String application : applications) {
                        file = file.withoutHealthPage(application);
                    }
                    return file.text();
                },
                false);
    }

    /** Ends the suspension for one application, also that of an interrupted run. */
    void resumeHealthPage(String application) {
        configure(
                Desired.HAPROXY,
                desired.platform().entry().balancers(),
                machine ->
                        new BalancerFile(current(machine, Desired.HAPROXY))
                                .withHealthPage(
                                        application,
                                        new BalancerFile(desired.file(machine, Desired.HAPROXY)))
                                .text(),
                false);
    }

    void balancers() {
        List<String> machines = desired.platform().entry().balancers();
        desired.acmeDirectory()
                .ifPresent(path ->
                        machines.forEach(each ->
                                draft.perform(
                                        new PlatformOperation.OwnDirectory(
                                                "acme-directory:" + each,
                                                each,
                                                path,
                                                DATA_PLANE))));
        boolean watched = Health.isActive(draft.observed.snapshot());
        configure(Desired.HAPROXY, machines, each -> wanted(each, Desired.HAPROXY), watched);
        configure(Desired.VCL, machines, each -> wanted(each, Desired.VCL), watched);
        List<String> texts = machines.stream().map(each -> wanted(each, Desired.HAPROXY)).toList();
        for (String name : new TreeSet<>(MaintenancePages.in(texts).applications())) {
            draft.notes.add(
                    "%s shows its maintenance page; to end that: aplomb app maintenance %1$s off"
                            .formatted(name));
        }
    }

    /** Updates the machines that do not serve clients, or no longer do. */
    void others() {
        List<String> machines = List.copyOf(new TreeSet<>(draft.observed.machines().keySet()));
        configure(Desired.HAPROXY, machines, each -> wanted(each, Desired.HAPROXY), false);
        configure(Desired.VCL, machines, each -> wanted(each, Desired.VCL), false);
    }

    /**
     * Removes the route to the database from the machines that no longer run an instance, and the
     * frontend of a removed VCL program.
     */
    void formerRoutes() {
        retired = true;
        others();
    }

    /**
     * Returns the text that a machine's file is to have. A file that the platform neither needs nor
     * has written stays.
     */
    private String wanted(String machine, String file) {
        String text = desired.file(machine, file);
        // A VCL program that is being removed still has requests to finish.
        if (!retired && draft.observed.file(machine, Desired.VCL).contains(Desired.MARKER)) {
            text = desired.withOrigin(text);
        }
        text = maintenance.appliedTo(text);
        String current = current(machine, file);
        String route = desired.databaseRoute();
        if (!retired && current.contains(route) && !text.contains(route)) {
            text = (text.isEmpty() ? Desired.MARKER : text) + route;
        }
        if (!retired) {
            text = ValkeyRoutes.copied(current, text);
        }
        return text.isEmpty() && !current.contains(Desired.MARKER) ? current : text;
    }

    private String current(String machine, String file) {
        return written.getOrDefault(new Place(machine, file), draft.observed.file(machine, file));
    }

    private void configure(
            String file, List<String> machines, UnaryOperator<String> texts, boolean watched) {
        Map<Change, List<String>> groups = new LinkedHashMap<>();
        for (String machine : machines) {
            String text = texts.apply(machine);
            Change change =
                    new Change(
                            current(machine, file),
                            draft.observed.isUpgraded()
                                    ? text
                                    : ValkeyRoutes.withoutBarriers(text));
            if (change.previous().equals(change.text())) {
                continue;
            }
            if (!change.previous().isEmpty() && !change.previous().contains(Desired.MARKER)) {
                draft.confirmations.add(
                        new Plan.Confirmation(
                                machine + ":" + file,
                                "the %s of %s, which apply did not write, is replaced; 'aplomb config history' keeps it"
                                        .formatted(file, machine)));
            }
            groups.computeIfAbsent(change, _ -> new ArrayList<>()).add(machine);
            written.put(new Place(machine, file), change.text());
        }
        groups.forEach((change, group) ->
                draft.changes.add(
                        new Step.Configure(
                                file,
                                List.copyOf(group),
                                change.previous(),
                                change.text(),
                                watched
                                        && !draft.observed
                                                .file(group.getFirst(), file)
                                                .isEmpty())));
    }
}
