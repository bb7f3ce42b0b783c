package io.aplomb.storage.backup.cli;

import io.aplomb.api.event.EventKind;
import io.aplomb.base.command.Arguments;
import io.aplomb.cluster.cli.CommandCall;
import io.aplomb.cluster.cli.ResourceSetup;
import io.aplomb.host.backup.DatabaseCatalog;
import io.aplomb.host.command.CommandFailure;
import io.aplomb.storage.backup.Catalog;
import io.aplomb.storage.backup.Destination;
import io.aplomb.storage.backup.Job;
import io.aplomb.storage.backup.Moment;
import io.aplomb.storage.backup.Run;
import io.aplomb.storage.backup.Source;
import io.aplomb.storage.backup.node.NodeContext;
import io.aplomb.storage.backup.node.Request;
import io.aplomb.storage.backup.node.TaskStatus;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** One run of a subcommand of {@code aplomb backup}. Not thread-safe. */
record BackupCall(
        ResourceSetup resources,
        Arguments arguments,
        NodeContext local,
        BackupTool.ReplicaSets sets)
        implements CommandCall {
    Catalog catalog() {
        return local.store().catalog();
    }

    void commit(UnaryOperator<Catalog> change) throws IOException, InterruptedException {
        local.store().commit(change);
    }

    List<String> jobNames() {
        return catalog().jobs().stream().map(Job::name).toList();
    }

    /** Returns the job that the first operand names. */
    Job job() throws CommandFailure {
        return job(operand(0));
    }

    Job job(String name) throws CommandFailure {
        return catalog().job(name).orElseThrow(() -> missing("job", name, jobNames(), "create"));
    }

    /** Returns the job that the first operand names, or all jobs if there is none. */
    List<Job> jobs() throws CommandFailure {
        return operand(0).isEmpty() ? catalog().jobs() : List.of(job());
    }

    Destination destination(String name) throws CommandFailure {
        return catalog()
                .destination(name)
                .orElseThrow(() ->
                        missing(
                                "destination",
                                name,
                                catalog().destinations().stream().map(Destination::name).toList(),
                                "add-destination"));
    }

    private static CommandFailure missing(
            String kind, String name, List<String> names, String command) {
        return CommandFailure.noSuch(kind, name, names, "create one: aplomb backup " + command);
    }

    DatabaseCatalog.SiteRole siteRole(Source source) {
        return source instanceof Source.Database(String set)
                ? local.databases()
                        .find(set)
                        .map(DatabaseCatalog.Description::role)
                        .orElse(DatabaseCatalog.SiteRole.NONE)
                : DatabaseCatalog.SiteRole.NONE;
    }

    /** Returns the node that reads a source now. */
    String reader(Source source) throws CommandFailure {
        if (siteRole(source) == DatabaseCatalog.SiteRole.PASSIVE) {
            throw CommandFailure.because(
                    "%s has no primary at this site; it is backed up at the active site"
                            .formatted(source.label()));
        }
        return local.reader(source)
                .orElseThrow(() ->
                        CommandFailure.because(
                                "%s does not exist, or is not available on any node"
                                        .formatted(source.label())));
    }

    /** Returns the node that makes a job's next backup, or fails. */
    String copier(Job job) throws CommandFailure {
        String reader = reader(job.settings().source());
        return local.copier(job).orElse(reader);
    }

    /** Archives the log of a job's database, if a moment may lie after its last regular copy. */
    void archiveUpTo(Job job, Moment moment) throws IOException {
        Optional<String> primary = local.reader(job.settings().source());
        if (moment.backup().isEmpty()
                && (moment.timeMs() == 0 || moment.timeMs() >= job.archive().untilMs())
                && job.settings().archivesLog()
                && primary.isPresent()) {
            try {
                perform(primary.get(), Request.of(Run.Kind.ARCHIVE, job.name()));
            } catch (CommandFailure failed) {
                progress("Warning: the latest log is not archived: " + failed.reason());
            }
        }
    }

    /** Like {@link #await}, for a restore, which it then records in the event journal. */
    String restored(Job job, String node, String task) throws CommandFailure, IOException {
        String result = await(node, task);
        local.node()
                .eventSink()
                .emit(EventKind.BACKUP_RESTORED, job.name(), result.lines().findFirst().orElse(""));
        return result;
    }

    /** Has a node carry out a request, and returns the result. */
    String perform(String node, Request request) throws CommandFailure, IOException {
        return await(node, local.peers().start(node, request));
    }

    /** Prints the progress of a task until it ends, and returns its result. */
    String await(String node, String task) throws CommandFailure, IOException {
        String shown = "";
        while (true) {
            TaskStatus status = local.peers().await(node, task);
            if (status.state() == TaskStatus.State.FAILED) {
                throw CommandFailure.because(node + ": " + status.text());
            }
            if (status.state() == TaskStatus.State.DONE) {
                return status.text();
            }
            if (!status.text().equals(shown)) {
                shown = status.text();
                progress(node + ": " + shown);
            }
        }
    }

    /** Prints the result of a command, and returns the exit code 0. */
    int finish(String result) {
        return print(Map.of("result", result), result + "\n");
    }
}
