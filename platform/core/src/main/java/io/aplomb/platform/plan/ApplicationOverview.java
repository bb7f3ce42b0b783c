package io.aplomb.platform.plan;

import io.aplomb.api.platform.ApplicationStatus;
import io.aplomb.api.platform.ApplicationStatus.JobStatus;
import io.aplomb.api.platform.ApplicationStatus.ReleaseStatus;
import io.aplomb.api.platform.ClusterOverview.ResourceStatus;
import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.api.platform.ServiceOverview.ServedApplication;
import io.aplomb.api.platform.ServiceOverview.ServedWorker;
import io.aplomb.cluster.controller.FormerSecrets;
import io.aplomb.cluster.model.Element;
import io.aplomb.platform.compile.Background;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.compile.MaintenancePages;
import io.aplomb.platform.job.JobState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The parts of a cluster's state that make up the status of its applications. Immutable. */
public record ApplicationOverview(
        PlatformSnapshot snapshot,
        Element cib,
        History history,
        FailedReleases failures,
        List<JobState> jobs,
        MaintenancePages maintenance) {
    /** Returns the status of each application, by name. */
    public List<ApplicationStatus> all() {
        return Instance.all(cib).stream()
                .map(Instance::application)
                .distinct()
                .sorted()
                .map(this::status)
                .toList();
    }

    private ApplicationStatus status(String name) {
        Optional<History.Release> release =
                history.of(name).reversed().stream().filter(each -> each.isIn(cib)).findFirst();
        List<Background> background = Background.of(cib, name);
        return new ApplicationStatus(
                name,
                release.map(History.Release::number).orElse(0),
                release.map(History.Release::timeMs).orElse(0L),
                maintenance.applications().contains(name),
                resources(Instance.of(cib, name).stream().map(Instance::id)),
                resources(background.stream().filter(each -> !each.isJob()).map(Background::id)),
                background.stream().filter(Background::isJob).map(each -> job(each.id())).toList(),
                releases(name));
    }

    private List<ReleaseStatus> releases(String name) {
        List<ReleaseStatus> all = new ArrayList<>();
        for (History.Release it : history.of(name)) {
            String author = it.origin().map(Origin::author).orElse("");
            String commit = it.origin().map(Origin::commit).orElse("");
            all.add(
                    new ReleaseStatus(
                            it.number(), it.timeMs(), Revision.withoutFile(author), commit, ""));
        }
        long oldestMs = all.isEmpty() ? 0 : all.getFirst().atMs();
        for (FailedReleases.Failure it : failures.of(name)) {
            if (it.timeMs() >= oldestMs) {
                all.add(
                        new ReleaseStatus(
                                0,
                                it.timeMs(),
                                Revision.withoutFile(it.author()),
                                it.commit(),
                                it.reason()));
            }
        }
        all.sort(Comparator.comparingLong(ReleaseStatus::atMs));
        return all.reversed();
    }

    private List<ResourceStatus> resources(Stream<String> ids) {
        return ids.sorted().flatMap(id -> Health.resource(snapshot, id).stream()).toList();
    }

    private JobStatus job(String id) {
        JobState state =
                jobs.stream()
                        .filter(each -> each.id().equals(id))
                        .findFirst()
                        .orElse(JobState.initial(id));
        JobState.Run run = state.run();
        return new JobStatus(
                id, run.startMs(), run.machine(), run.running(), run.failure(), state.missedMs());
    }

    /** Returns what the verdict needs to know about each application, by name. */
    public static List<ServedApplication> served(
            Element cib, History history, List<JobState> jobs, MaintenancePages maintenance) {
        Map<String, List<Instance>> byName =
                Instance.all(cib).stream()
                        .filter(instance -> !instance.isFileServer())
                        .collect(
                                Collectors.groupingBy(
                                        Instance::application, TreeMap::new, Collectors.toList()));
        Map<String, Set<String>> former =
                FormerSecrets.byApplication(cib.childOrEmpty("configuration"));
        List<ServedApplication> served = new ArrayList<>();
        byName.forEach((name, instances) ->
                served.add(
                        new ServedApplication(
                                name,
                                !history.of(name).isEmpty(),
                                maintenance.applications().contains(name),
                                instances.getFirst().database().orElse(""),
                                instances.stream().map(Instance::served).toList(),
                                Background.of(cib, name).stream()
                                        .map(resource -> served(resource, jobs))
                                        .toList(),
                                List.copyOf(former.getOrDefault(name, Set.of())))));
        return served;
    }

    private static ServedWorker served(Background resource, List<JobState> jobs) {
        List<String> machines = resource.definition().machines();
        Optional<JobState> job =
                jobs.stream().filter(each -> each.id().equals(resource.id())).findFirst();
        return new ServedWorker(
                resource.id(),
                machines.size() == 1 ? machines.getFirst() : "",
                resource.isJob(),
                job.filter(it -> !it.run().failure().isEmpty()).isPresent(),
                job.map(JobState::lastingFailure).orElse(""));
    }
}
