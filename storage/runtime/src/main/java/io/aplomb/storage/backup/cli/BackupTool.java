package io.aplomb.storage.backup.cli;

import io.aplomb.api.admin.ReplicaSetSpec;
import io.aplomb.base.command.Arguments;
import io.aplomb.base.command.Command;
import io.aplomb.base.command.CommandTable;
import io.aplomb.cluster.cli.CommandCall;
import io.aplomb.cluster.cli.ResourceSetup;
import io.aplomb.cluster.cli.Subcommands;
import io.aplomb.cluster.cli.Tool;
import io.aplomb.cluster.cli.ToolCall;
import io.aplomb.host.command.CommandFailure;
import io.aplomb.storage.backup.Job;
import io.aplomb.storage.backup.JobOption;
import io.aplomb.storage.backup.Run;
import io.aplomb.storage.backup.Source;
import io.aplomb.storage.backup.node.BackupAdmin;
import io.aplomb.storage.backup.node.Backups;
import io.aplomb.storage.backup.node.Request;
import io.aplomb.storage.backup.node.RestoreAdminClient;
import java.io.IOException;
import java.util.List;

/** The command {@code aplomb backup}. Thread-safe. */
public final class BackupTool implements Tool {
    private static final Command SYNTAX =
            CommandTable.get("backup")
                    .withSettings(List.of(JobOption.values()), List.of(JobOption.values()));

    private static final Subcommands<BackupCall> COMMANDS =
            new Subcommands<BackupCall>(SYNTAX, "job", BackupCall::jobNames)
                    .add("add-destination", DestinationCommands::create)
                    .add("remove-destination", DestinationCommands::remove)
                    .add("export-key", DestinationCommands::exportKey)
                    .add("import-key", DestinationCommands::importKey)
                    .add("create", JobCommands::create)
                    .add("adopt", JobCommands::adopt)
                    .add("set", JobCommands::set)
                    .add("run", JobCommands::run)
                    .add("status", ReportCommands::status)
                    .add("list", ReportCommands::list)
                    .add("verify", JobCommands::verify)
                    .add("restore", call -> new RestoreCommand(call).run())
                    .add("cancel", JobCommands::cancel)
                    .add("remove", JobCommands::remove)
                    .complete();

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

    /** Returns the command with its settings. */
    public static Command syntax() {
        return SYNTAX;
    }

    @Override
    public int run(ToolCall call) throws CommandFailure, InterruptedException {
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

    /** Returns the administration that reports to the caller. */
    public BackupAdmin admin(ToolCall call) throws CommandFailure, InterruptedException {
        return new LocalBackupAdmin(context(call, Arguments.NONE));
    }

    /** Returns the steps of a restore, which report to the caller. */
    public RestoreAdminClient.Local restores(ToolCall call)
            throws CommandFailure, InterruptedException {
        return new LocalRestoreAdmin(context(call, Arguments.NONE));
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
