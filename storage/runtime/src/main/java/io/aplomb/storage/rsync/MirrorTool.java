package io.aplomb.storage.rsync;

import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.cluster.cli.ResourceSetup;
import io.aplomb.cluster.cli.Subcommands;
import io.aplomb.cluster.cli.Tool;
import io.aplomb.cluster.cli.ToolCall;
import io.aplomb.storage.mirror.MirrorOption;
import java.io.IOException;
import java.util.Arrays;
import java.util.stream.Collectors;

/** The command {@code aplomb mirror}. Thread-safe. */
public final class MirrorTool implements Tool {

    private final MirrorClient peers;
    private final Tool pcs;
    private final Subcommands subcommands = new Subcommands("mirror");

    private interface Body {
        int run(MirrorCall call) throws CommandFailure, IOException, InterruptedException;
    }

    /**
     * Creates the command.
     *
     * @param pcs the program that changes the cluster's configuration
     */
    public MirrorTool(MirrorClient peers, Tool pcs) {
        this.peers = peers;
        this.pcs = pcs;
        String options =
                Arrays.stream(MirrorOption.values())
                        .map(each -> " [--%s VALUE]".formatted(each.label()))
                        .collect(Collectors.joining());
        add("create NAME SOURCE TARGET [--overwrite TARGET]" + options, SetupCommands::create);
        add("mark NAME END [--overwrite END]", SetupCommands::mark);
        add("set NAME OPTION=VALUE...", SetupCommands::set);
        add("remove NAME", SetupCommands::remove);
        add("status [NAME] [--metrics]", ReportCommands::status);
        add("history NAME", ReportCommands::history);
        add("kept NAME [TEXT]", ReportCommands::kept);
        add("verify NAME", CopyCommands::verify);
        add("resume NAME [--allow-deletions N]", CopyCommands::resume);
        add("switchover NAME --to NODE [--timeout SECONDS]", CopyCommands::switchover);
        add("failover NAME --to NODE [--force]", CopyCommands::failover);
    }

    private void add(String synopsis, Body body) {
        var _ =
                subcommands.add(
                        synopsis,
                        (call, arguments) ->
                                body.run(
                                        new MirrorCall(
                                                call,
                                                arguments,
                                                peers,
                                                new ResourceSetup(call, pcs))));
    }

    @Override
    public int run(ToolCall call) throws CommandFailure, InterruptedException {
        return MirrorUsage.print(call.arguments(), call.caller().out()) ? 0 : subcommands.run(call);
    }
}
