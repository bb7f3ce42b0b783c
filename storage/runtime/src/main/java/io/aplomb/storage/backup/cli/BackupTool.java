package io.aplomb.storage.backup.cli;

import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.cluster.cli.ResourceSetup;
import io.aplomb.cluster.cli.Subcommands;
import io.aplomb.cluster.cli.Tool;
import io.aplomb.cluster.cli.ToolCall;
import io.aplomb.storage.backup.JobOption;
import io.aplomb.storage.backup.node.Backups;

/** The command {@code aplomb backup}. Thread-safe. */
public final class BackupTool implements Tool {
    private static final Subcommands<BackupCall> COMMANDS =
            new Subcommands<BackupCall>("backup")
                    .add(
                            "destination NAME LOCATION [--credentials SECRET] [--known-hosts FILE]",
                            "create a repository in /DIRECTORY, sftp:USER@HOST[:PORT]:/DIRECTORY or s3:URL",
                            DestinationCommands::create)
                    .add(
                            "export-key DESTINATION",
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
                            call ->
                                    new RestoreCommand(call, call.resources().pcs(), call.db())
                                            .run())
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
    private final Tool db;

    /**
     * Creates the command.
     *
     * @param pcs the program that changes the cluster's configuration
     * @param db the program that sets up a replica set on restored data
     */
    public BackupTool(Backups backups, Tool pcs, Tool db) {
        this.backups = backups;
        this.pcs = pcs;
        this.db = db;
    }

    /** Returns the usage message. */
    public static String usage() {
        return COMMANDS.usage();
    }

    @Override
    public int run(ToolCall call) throws CommandFailure, InterruptedException {
        return COMMANDS.run(
                call,
                arguments -> {
                    call.cluster().committedState(); // lets this node catch up
                    return new BackupCall(
                            new ResourceSetup(call, pcs), arguments, backups.site(), db);
                });
    }
}
