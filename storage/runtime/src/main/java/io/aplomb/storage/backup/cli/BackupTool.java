package io.aplomb.storage.backup.cli;

import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.cluster.cli.Subcommands;
import io.aplomb.cluster.cli.Tool;
import io.aplomb.cluster.cli.ToolCall;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.storage.backup.JobOption;
import io.aplomb.storage.backup.node.Backups;
import java.io.IOException;
import java.util.Arrays;
import java.util.stream.Collectors;

/** The command {@code aplomb backup}. Thread-safe. */
public final class BackupTool implements Tool {
    private final Backups backups;
    private final Tool pcs;
    private final Tool db;
    private final Subcommands subcommands = new Subcommands("backup");

    private interface Body {
        int run(BackupCall call) throws CommandFailure, IOException, InterruptedException;
    }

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
        String options =
                Arrays.stream(JobOption.values())
                        .map(each -> " [--%s VALUE]".formatted(each.label()))
                        .collect(Collectors.joining());
        add(
                "destination NAME LOCATION [--credentials SECRET] [--known-hosts FILE]",
                DestinationCommands::create);
        add("export-key DESTINATION", DestinationCommands::exportKey);
        add("import-key FILE [--location LOCATION]", DestinationCommands::importKey);
        add("remove-destination NAME", DestinationCommands::remove);
        add("schedule JOB [SOURCE] [--to DESTINATION]" + options, JobCommands::schedule);
        add("create JOB", JobCommands::create);
        add("verify JOB [BACKUP]", JobCommands::verify);
        add("cancel JOB", JobCommands::cancel);
        add("remove JOB", JobCommands::remove);
        add("status [JOB] [--metrics]", ReportCommands::status);
        add("list [JOB]", ReportCommands::list);
        add(
                "restore JOB [BACKUP] [--time TIME] [--into NODE:DIRECTORY] [--overwrite SOURCE] [--nodes NODES]",
                it -> new RestoreCommand(it, this.pcs, this.db).run());
    }

    private void add(String synopsis, Body body) {
        var _ =
                subcommands.add(
                        synopsis,
                        (call, arguments) -> {
                            ClusterState _ = call.cluster().committedState();
                            return body.run(new BackupCall(call, arguments, backups.site()));
                        });
    }

    @Override
    public int run(ToolCall call) throws CommandFailure, InterruptedException {
        return BackupUsage.print(call.arguments(), call.caller().out()) ? 0 : subcommands.run(call);
    }
}
