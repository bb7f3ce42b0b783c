package io.aplomb.storage.mirror.cli;

import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.cluster.cli.ResourceSetup;
import io.aplomb.cluster.cli.Subcommands;
import io.aplomb.cluster.cli.Tool;
import io.aplomb.cluster.cli.ToolCall;
import io.aplomb.storage.mirror.MirrorOption;
import io.aplomb.storage.mirror.node.MirrorClient;

/** The command {@code aplomb mirror}. Thread-safe. */
public final class MirrorTool implements Tool {
    private static final Subcommands<MirrorCall> COMMANDS =
            new Subcommands<MirrorCall>("mirror")
                    .add(
                            "create NAME SOURCE TARGET [--overwrite TARGET] [OPTION...]",
                            "copy a directory continuously; each is NODE[,NODE...]:DIRECTORY",
                            SetupCommands::create)
                    .add(
                            "status [NAME] [--metrics]",
                            "show the direction, the lag and any problem",
                            ReportCommands::status)
                    .add("history NAME", "list the events", ReportCommands::history)
                    .add(
                            "kept NAME [TEXT]",
                            "list the files that were deleted, overwritten or set aside",
                            ReportCommands::kept)
                    .add(
                            "verify NAME",
                            "compare all contents now, and repair the copy",
                            CopyCommands::verify)
                    .add(
                            "resume NAME [--allow-deletions N]",
                            "go on after a mass deletion",
                            CopyCommands::resume)
                    .add(
                            "switchover NAME --to NODE [--timeout SECONDS]",
                            "make the source read-only, copy the rest, reverse the direction",
                            CopyCommands::switchover)
                    .add(
                            "failover NAME --to NODE [--force]",
                            "reverse the direction without the source; shows the loss first",
                            CopyCommands::failover)
                    .add(
                            "mark NAME END [--overwrite END]",
                            "accept a directory whose disk was replaced",
                            SetupCommands::mark)
                    .add("set NAME OPTION=VALUE...", "change an option", SetupCommands::set)
                    .add("remove NAME", "stop copying; no file is deleted", SetupCommands::remove)
                    .settings(
                            "Options of create:",
                            MirrorOption.values(),
                            each -> "--" + each.label());

    private final MirrorClient peers;
    private final Tool pcs;

    /**
     * Creates the command.
     *
     * @param pcs the program that changes the cluster's configuration
     */
    public MirrorTool(MirrorClient peers, Tool pcs) {
        this.peers = peers;
        this.pcs = pcs;
    }

    /** Returns the usage message. */
    public static String usage() {
        return COMMANDS.usage();
    }

    @Override
    public int run(ToolCall call) throws CommandFailure, InterruptedException {
        return COMMANDS.run(
                call, arguments -> new MirrorCall(new ResourceSetup(call, pcs), arguments, peers));
    }
}
