package io.aplomb.platform.plan;

import io.aplomb.platform.compile.Artifact;
import io.aplomb.platform.compile.DataOperations;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.compile.PlatformOperation;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The plans that change one application, and leave all else as it is, even where that differs from
 * the platform file.
 *
 * @param desired the result of {@link Desired#only}
 */
public record ApplicationPlanner(String application, Desired desired, Observed observed) {
    /** Plans a release, in the order of {@code apply}. */
    public Plan release() {
        Draft draft = begin();
        DeploymentSteps deployment = new DeploymentSteps(draft);
        deployment.release();
        deployment.consumers();
        draft.upload(Artifact::isForBackup);
        replaceInstances(draft);
        deployment.others();
        new DirectorySteps(draft).afterRollout();
        share(draft);

        if (desired.platform().backups().isPresent() && !new BackupSteps(draft).areElsewhere()) {
            // The certificate that the administrator keeps on the balancers has an absolute path.
            Optional<String> certificate =
                    desired.installedCertificate().filter(path -> path.startsWith("/"));
            draft.perform(
                    new DataOperations(desired.platform())
                            .backups(desired.sourceDirectory(), certificate)
                            .getLast());
        }
        return end(draft);
    }

    /**
     * Plans the return to an earlier release. The workers come last, because the present servers
     * may queue tasks that only the present workers know.
     */
    public Plan rollback() {
        Draft draft = begin();
        DeploymentSteps deployment = new DeploymentSteps(draft);
        replaceInstances(draft);
        draft.changes.removeIf(Step.CompareErrors.class::isInstance);
        deployment.others();
        deployment.consumers();
        new DirectorySteps(draft).afterRollout();
        share(draft);
        return end(draft);
    }

    private Draft begin() {
        Draft draft = new Draft(desired, observed, Set.of(), Optional.empty());
        draft.scope = Optional.of(application);
        draft.upload(artifact -> !artifact.isForBackup());
        new DeploymentSteps(draft).build();
        new DirectorySteps(draft).beforeRollout();
        return draft;
    }

    private void replaceInstances(Draft draft) {
        InstanceSteps instances = new InstanceSteps(draft);
        FileSteps files = new FileSteps(draft);
        files.suspendHealthPages(instances.withChangedChecks());
        instances.startAndReplace();
        files.resumeHealthPage(application);
    }

    private void share(Draft draft) {
        if (desired.platform().link().isPresent() && observed.isLinked()) {
            new DataOperations(desired.platform())
                    .siteService(desired.resources()).stream()
                            .filter(PlatformOperation.Share.class::isInstance)
                            .forEach(draft::perform);
        }
    }

    private Plan end(Draft draft) {
        Set<String> installed =
                Instance.of(observed.cib(), application).stream()
                        .map(Instance::id)
                        .collect(Collectors.toSet());
        if (!installed.equals(
                desired.instances().stream().map(Instance::id).collect(Collectors.toSet()))) {
            draft.obstacles.add(
                    "%s has other instances than the last file that was applied completely; finish or undo that change with aplomb apply"
                            .formatted(application));
        }
        new MachineSteps(draft).checkDaemons();
        new AbsenceSteps(draft).adapt(List.of());
        return new Plan(
                List.of(), draft.changes, draft.confirmations, draft.obstacles, draft.notes, false);
    }
}
