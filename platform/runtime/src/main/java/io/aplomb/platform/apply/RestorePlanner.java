package io.aplomb.platform.apply;

import io.aplomb.cluster.controller.FormerSecrets;
import io.aplomb.cluster.model.Element;
import io.aplomb.host.command.CommandFailure;
import io.aplomb.platform.compile.DataOperations;
import io.aplomb.platform.model.Application;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.restore.RestoreGoal;
import io.aplomb.platform.restore.RestorePlan;
import io.aplomb.platform.restore.RestoreRequest;
import io.aplomb.platform.restore.RestoreScope;
import io.aplomb.storage.backup.Gap;
import io.aplomb.storage.backup.Moment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The search of the backups for the moment of each part. It changes no application. */
record RestorePlanner(Cluster cluster, Platform site) {
    /** Returns the plan of a request other than an undo. */
    RestorePlan plan(RestoreRequest request)
            throws CommandFailure, IOException, InterruptedException {
        RestoreScope scope = scope(request);
        boolean hasDatabase = request.server() || !scope.databases().isEmpty();
        Optional<Moment> database = find(hasDatabase, request.moment());
        long timeMs = database.orElse(request.moment()).timeMs();
        boolean hasFiles =
                !scope.directories().isEmpty() && !request.kept().contains(RestoreRequest.FILES);
        boolean returns = !request.isLatest();
        // Galera archives no log, so its latest state would be the backup that this restore makes.
        boolean isFixed =
                returns || site.database().filter(it -> it.engine().isGroup()).isPresent();
        return plan(
                new RestoreGoal(
                        request,
                        isFixed ? database : database.map(_ -> request.moment()),
                        find(returns && hasFiles, Moment.at(DataOperations.FILES_JOB, timeMs)),
                        Optional.of(Moment.at(DataOperations.STATE_JOB, timeMs))
                                .filter(_ -> returns && !scope.secrets().isEmpty()),
                        request.kept().contains(RestoreRequest.VALKEY)
                                ? List.of()
                                : scope.valkeys().stream().map(set -> Moment.at(set, 0)).toList()));
    }

    /** Returns the plan that returns to a saved state, or fails if its backups have expired. */
    RestorePlan planUndo(RestoreGoal before)
            throws CommandFailure, IOException, InterruptedException {
        List<Moment> keys = new ArrayList<>();
        for (Moment moment : before.keys()) {
            keys.add(cluster.restores().find(moment));
        }
        return plan(
                new RestoreGoal(
                        before.request(),
                        find(before.database()),
                        find(before.files()),
                        before.secrets(),
                        keys));
    }

    /** Returns the plan of a goal whose moments have been found. */
    RestorePlan plan(RestoreGoal goal) throws CommandFailure, IOException, InterruptedException {
        RestoreScope scope = scope(goal.request());
        List<String> releases = new ArrayList<>();
        for (String name : scope.names()) {
            new ApplicationChange(cluster, name, _ -> {})
                    .releaseCommand()
                    .ifPresent(_ -> releases.add(name));
        }
        List<String> changed =
                goal.secrets().isEmpty()
                        ? List.of()
                        : cluster.restores().changedSecrets(goal.secrets().get(), scope.secrets());
        Gap gap = goal.files().isEmpty() ? Gap.NONE : cluster.restores().gap(goal.files().get());
        return new RestorePlan(scope, goal, gap, changed, releases);
    }

    private Optional<Moment> find(boolean wanted, Moment moment)
            throws CommandFailure, IOException, InterruptedException {
        return find(Optional.of(moment).filter(_ -> wanted));
    }

    private Optional<Moment> find(Optional<Moment> moment)
            throws CommandFailure, IOException, InterruptedException {
        return moment.isEmpty() ? moment : Optional.of(cluster.restores().find(moment.get()));
    }

    private RestoreScope scope(RestoreRequest request) throws IOException {
        Element cib = new Observer(cluster).cib();
        Map<String, Set<String>> pending =
                FormerSecrets.byApplication(cib.childOrEmpty("configuration"));
        for (String name : request.applications()) {
            Application _ = new ApplicationChange(cluster, name, _ -> {}).application();
            if (pending.containsKey(name) && !request.isLatest()) {
                throw new IOException(
                        "%s does not have the new value of %s yet\n  set the former value again, or roll the new one out: aplomb app restart %1$s"
                                .formatted(name, String.join(", ", pending.get(name))));
            }
        }
        return RestoreScope.of(site, request.applications(), cib);
    }
}
