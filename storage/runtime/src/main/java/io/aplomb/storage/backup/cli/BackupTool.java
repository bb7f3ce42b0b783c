package io.aplomb.storage.backup.cli;

import io.aplomb.api.admin.ReplicaSetSpec;
import io.aplomb.cluster.cli.AdminCalls;
import io.aplomb.cluster.cli.Arguments;
import io.aplomb.cluster.cli.CommandCall;
import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.cluster.cli.ResourceSetup;
import io.aplomb.cluster.cli.Subcommands;
import io.aplomb.cluster.cli.Tool;
import io.aplomb.cluster.cli.ToolCall;
import io.aplomb.storage.backup.Job;
import io.aplomb.storage.backup.JobOption;
import io.aplomb.storage.backup.Run;
import io.aplomb.storage.backup.Source;
import io.aplomb.storage.backup.node.BackupAdmin;
import io.aplomb.storage.backup.node.Backups;
import io.aplomb.storage.backup.node.Request;
import java.io.IOException;

/** The command {@code aplomb backup}. Thread-safe. */
public final class BackupTool implements Tool {
    private static final Subcommands<BackupCall> COMMANDS =
            new Subcommands<BackupCall>("backup")
                    .add(
                            "destination NAME LOCATION [--credentials SECRET] [--known-hosts FILE]",
                            "create a repository in /DIRECTORY, sftp:USER@HOST[:PORT]:/DIRECTORY, s3:URL or rest:URL",
                            DestinationCommands::create)
                    .add(
                            "export-key [DESTINATION]",
                            "print what is needed to restore without this cluster",
                            DestinationCommands::exportKey)
                    .add(
                            "import-key FILE [--location LOCATION]",
                            "read the backups of another cluster",
                            DestinationCommands::importKey)
                    .add(
                            "schedule JOB [SOURCE] [--to DESTINATION] [OPTION...]",
                            "back up cluster, db:SET, volume:NAME or NODE[,NODE...]:DIRECTORY regularly",
                            JobCommands::schedule)
                    .add("create JOB", "make and verify a backup now", JobCommands::create)
                    .add(
                            "status [JOB] [--metrics]",
                            "show the last verified backup, the work in progress and any problem",
                            ReportCommands::status)
                    .add("list [JOB]", "list the backups", ReportCommands::list)
                    .add("verify JOB [BACKUP]", "repeat a trial restore", JobCommands::verify)
                    .add(
                            "restore JOB [BACKUP] [--time TIME] --into NODE:DIRECTORY",
                            "restore into a new directory",
                            call -> new RestoreCommand(call).run())
                    .or(
                            "restore JOB [BACKUP] [--time TIME] --overwrite SOURCE [--nodes A,B...]",
                            "restore over the source")
                    .add("cancel JOB", "end the work in progress", JobCommands::cancel)
                    .add(
                            "remove JOB",
                            "forget a job; nothing is deleted from the repository",
                            JobCommands::remove)
                    .add(
                            "remove-destination NAME",
                            "forget a destination; its repository stays",
                            DestinationCommands::remove)
                    .settings(
                            "Options of schedule:",
                            JobOption.values(),
                            each -> "--" + each.label());

    private final Backups backups;
    private final Tool pcs;
    private final ReplicaSets sets;

    /** The part of a restore that the databases carry out. */
    public interface ReplicaSets {
        /**
         * Sets up a replica set on the restored data of its stopped servers, and prints its status.
         */
        void restore(CommandCall call, ReplicaSetSpec spec)
                throws CommandFailure, IOException, InterruptedException;
    }

    /**
     * Creates the command.
     *
     * @param pcs the program that changes the cluster's configuration
     */
    public BackupTool(Backups backups, Tool pcs, ReplicaSets sets) {
        this.backups = backups;
        this.pcs = pcs;
        this.sets = sets;
    }

    /** Returns the usage message. */
    public static String usage() {
        return COMMANDS.usage();
    }

    @Override
    public int run(ToolCall call) throws CommandFailure, InterruptedException {
        if (AdminCalls.isCall(call)) {
            return AdminCalls.serve(
                    call, BackupAdmin.class, new LocalBackupAdmin(context(call, Arguments.NONE)));
        }
        return COMMANDS.run(call, arguments -> context(call, arguments));
    }

    /**
     * Gives each job of a replica set a verified backup that the log of its present primary
     * continues, for another command. The copy of the log shows whether the last backup will do.
     */
    public void renew(CommandCall command, String set)
            throws CommandFailure, IOException, InterruptedException {
        BackupCall call = context(command.tool(), command.arguments());
        Source source = new Source.Database(set);
        for (Job job : call.catalog().jobs()) {
            if (job.settings().source().equals(source) && !job.settings().imported()) {
                boolean archives = job.settings().archivesLog();
                if (archives) {
                    call.perform(call.reader(source), Request.of(Run.Kind.ARCHIVE, job.name()));
                }
                Request backup = Request.backup(job.name(), archives ? 0 : Long.MAX_VALUE);
                call.progress(call.perform(call.copier(job), backup));
            }
        }
    }

    private BackupCall context(ToolCall call, Arguments arguments)
            throws CommandFailure, InterruptedException {
        call.cluster().committedState(); // lets this node catch up
        try {
            return new BackupCall(new ResourceSetup(call, pcs), arguments, backups.local(), sets);
        } catch (IOException stopped) {
            throw CommandFailure.because(String.valueOf(stopped.getMessage()));
        }
    }
}
