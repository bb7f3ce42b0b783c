package io.aplomb.storage.backup.cli;

import io.aplomb.base.command.Arguments;
import io.aplomb.host.command.CommandFailure;
import io.aplomb.storage.backup.Job;
import io.aplomb.storage.backup.JobReport;
import io.aplomb.storage.backup.Moment;
import io.aplomb.storage.backup.Source;
import io.aplomb.storage.backup.node.Request;
import io.aplomb.storage.backup.node.RestoreAdmin;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** The subcommand {@code restore}. Not thread-safe. */
final class RestoreCommand {
    private static final String NODES = "--machines";
    private static final String PATH = "--path";
    private static final String TABLE = "--table";

    private final BackupCall call;

    private final Job job;
    private final Source source;
    private final long timeMs;

    RestoreCommand(BackupCall call) throws CommandFailure {
        this.call = call;

        this.job = call.job();
        this.source = job.settings().source();
        this.timeMs = time(call);
    }

    private static long time(BackupCall call) throws CommandFailure {
        Optional<String> text = call.arguments().value("--time");
        if (text.isPresent() && !call.operand(1).isEmpty()) {
            throw CommandFailure.because("name either a backup or a time");
        }
        return text.isEmpty()
                ? 0
                : JobReport.parseTime(text.get())
                        .orElseThrow(() -> CommandFailure.because(JobReport.TIME_FORM));
    }

    int run() throws CommandFailure, IOException, InterruptedException {
        Optional<String> into = call.arguments().value("--into");
        boolean hasFiles =
                source instanceof Source.Directory || source instanceof Source.SharedVolume;
        if (call.arguments().has(PATH) && (into.isPresent() || !hasFiles)) {
            throw CommandFailure.because(
                    "--path applies only to a restore over a directory or a volume");
        }
        if (call.arguments().has(TABLE)) {
            checkTableOptions();
        }
        if (into.isPresent()) {
            if (call.arguments().has(Arguments.CONFIRM) || call.arguments().has(NODES)) {
                throw CommandFailure.because("--into excludes --confirm and --machines");
            }
            if (!(Source.parse(into.get()).orElse(null) instanceof Source.Directory target)
                    || target.nodes().size() != 1) {
                throw CommandFailure.because("--into takes MACHINE:DIRECTORY");
            }
            return call.finish(restore(target.nodes().getFirst(), target.path()));
        }
        if (!call.arguments()
                .value(Arguments.CONFIRM)
                .flatMap(Source::parse)
                .equals(Optional.of(source))) {
            throw CommandFailure.because(
                    "this restore would replace the live data of "
                            + call.arguments()
                                    .value(PATH)
                                    .or(() -> call.arguments().value(TABLE))
                                    .map(part -> part + " in ")
                                    .orElse("")
                            + source.label(),
                    "  to go on, add: --confirm " + source.label(),
                    "  to restore beside it, add: --into MACHINE:DIRECTORY");
        }
        if (source instanceof Source.Database && !call.arguments().has(TABLE)) {
            Moment moment = new Moment(job.name(), call.operand(1), timeMs);
            ServerRestore server = new ServerRestore(call, job);
            RestoreAdmin.Staged staged = server.stage(moment, call.list(NODES));
            server.install(staged, call.list(NODES));
            return call.finish(staged.description());
        }
        if (call.arguments().has(NODES)) {
            throw CommandFailure.because("--machines applies only to a database");
        }
        return call.finish(restore(call.reader(source), ""));
    }

    private void checkTableOptions() throws CommandFailure {
        if (!(source instanceof Source.Database)
                || call.arguments().has("--into")
                || call.arguments().has(NODES)) {
            throw CommandFailure.because(
                    "--table applies only to a restore over a database, without --machines");
        }
        if (timeMs == 0 && call.operand(1).isEmpty()) {
            throw CommandFailure.because("--table needs a backup or --time");
        }
    }

    /** Starts the restore of a path, of a table or of everything, and returns its task. */
    private String start(String node, Request request) throws IOException {
        Optional<String> path = call.arguments().value(PATH);
        Optional<String> table = call.arguments().value(TABLE);
        if (path.isPresent()) {
            return call.local().peers().restorePath(node, request, Path.of(path.get()));
        }
        return table.isPresent()
                ? call.local().peers().restoreTable(node, request, table.get())
                : call.local().peers().start(node, request);
    }

    private String restore(String node, String directory) throws CommandFailure, IOException {
        Moment moment = new Moment(job.name(), call.operand(1), timeMs);
        call.archiveUpTo(job, moment);
        return call.restored(job, node, start(node, Request.restore(moment, directory)));
    }
}
