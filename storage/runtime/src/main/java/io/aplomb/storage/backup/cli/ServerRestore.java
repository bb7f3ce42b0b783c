package io.aplomb.storage.backup.cli;

import io.aplomb.api.admin.ReplicaSetSpec;
import io.aplomb.host.backup.DatabaseCatalog;
import io.aplomb.host.command.CommandFailure;
import io.aplomb.storage.backup.Job;
import io.aplomb.storage.backup.Moment;
import io.aplomb.storage.backup.Source;
import io.aplomb.storage.backup.node.Request;
import io.aplomb.storage.backup.node.RestoreAdmin;
import io.aplomb.storage.volume.node.VolumeResources;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The restore of a whole replica set over its data. Not thread-safe. */
record ServerRestore(BackupCall call, Job job) {
    private static final String PASSWORD_SECRET = "password-secret";

    /**
     * Restores a copy beside the data of a set, which keeps serving.
     *
     * @param machines those of a set that does not exist; empty for the former ones
     */
    RestoreAdmin.Staged stage(Moment moment, List<String> machines)
            throws CommandFailure, IOException, InterruptedException {
        String set = set();
        Source source = job.settings().source();
        if (call.siteRole(source) != DatabaseCatalog.SiteRole.NONE) {
            throw CommandFailure.because(
                    "%s is replicated between two sites".formatted(set),
                    "  first run at both: aplomb site remove database " + set,
                    "  then restore it at the active site, and add it again");
        }
        ReplicaSetSpec spec = spec(set, machines);
        List<String> nodes = spec.nodes();
        call.resources().requireOnline(nodes);
        Optional<String> secret = Optional.ofNullable(spec.options().get(PASSWORD_SECRET));
        if (secret.isPresent()
                && !call.local().node().state().secrets().containsKey(secret.get())) {
            throw CommandFailure.because(
                    "the set needs the secret " + secret.get(),
                    "  restore the backup of the cluster first, or: aplomb secret set "
                            + secret.get());
        }
        String primary = call.local().reader(source).orElse(nodes.getFirst());
        call.archiveUpTo(job, moment);
        String result =
                call.restored(
                        job,
                        primary,
                        call.local().peers().start(primary, Request.restore(moment, "")));
        return new RestoreAdmin.Staged(job.name(), primary, result);
    }

    /** Stops the set, and starts it from a staged copy. */
    void install(RestoreAdmin.Staged staged, List<String> machines)
            throws CommandFailure, IOException, InterruptedException {
        String set = set();
        ReplicaSetSpec spec = spec(set, machines);
        List<String> nodes = spec.nodes();
        String primary = staged.node();
        if (new VolumeResources(call.local().node().state()).hasId(set + "-clone")) {
            if (!job.settings().imported()) {
                // Another restore can then undo this one.
                call.archiveUpTo(job, Moment.at(job.name(), 0));
            }
            call.progress("stopping " + set);
            call.resources().run("resource", "disable", set + "-clone", "--wait");
        }
        for (String node : nodes) {
            call.local().peers().stopDatabase(node, job.name());
        }
        // The log of the restored data does not continue the archived one.
        call.commit(catalog -> catalog.restartArchives(job.settings().source()));
        replaceData(nodes, primary);
        // After an interruption, the administrator can finish the restore with this command.
        call.progress(
                "running: aplomb db create %s --replace --primary=%s %s"
                        .formatted(
                                set,
                                primary,
                                String.join(
                                                " ",
                                                spec.definition().stream()
                                                        .filter(option ->
                                                                !option.startsWith("--parameter."))
                                                        .toList())
                                        .replace("--nodes=", "--machines=")));
        call.sets().restore(call, spec.on(nodes, primary));
        if (job.settings().imported()) {
            call.progress(
                    "The job is imported, so %s is not being backed up. If the other cluster is gone for good: aplomb backup adopt %s"
                            .formatted(set, job.name()));
        }
    }

    private String set() throws CommandFailure {
        if (job.settings().source() instanceof Source.Database(String set)) {
            return set;
        }
        throw CommandFailure.because("the job %s has no database".formatted(job.name()));
    }

    private void replaceData(List<String> nodes, String primary)
            throws CommandFailure, IOException {
        for (String node : nodes) {
            String kept =
                    call.await(
                            node,
                            call.local()
                                    .peers()
                                    .replaceData(node, job.name(), node.equals(primary)));
            if (!kept.isEmpty()) {
                call.progress("the replaced data is kept in %s:%s".formatted(node, kept));
            }
        }
    }

    private ReplicaSetSpec spec(String set, List<String> nodes) throws CommandFailure {
        Optional<List<String>> live =
                call.local().databases().find(set).map(DatabaseCatalog.Description::definition);
        if (!nodes.isEmpty()
                && new VolumeResources(call.local().node().state()).hasId(set + "-clone")) {
            throw CommandFailure.because(
                    "--machines applies only if the resource does not exist; to delete it: aplomb resource delete %s-clone"
                            .formatted(set));
        }
        if (job.definition().isEmpty()) {
            throw CommandFailure.because("there is no backup");
        }
        ReplicaSetSpec spec = ReplicaSetSpec.of(set, live.orElse(job.definition()));
        return nodes.isEmpty() ? spec : spec.on(nodes, nodes.getFirst());
    }
}
