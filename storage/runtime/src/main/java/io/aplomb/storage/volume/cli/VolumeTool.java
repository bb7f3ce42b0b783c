package io.aplomb.storage.volume.cli;

import io.aplomb.base.Suggestions;
import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.cluster.cli.Tool;
import io.aplomb.cluster.cli.ToolCall;
import io.aplomb.storage.volume.node.ServerClient;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** The command {@code aplomb volume}. Thread-safe. */
public final class VolumeTool implements Tool {
    private static final String USAGE =
            """
            Usage: aplomb volume COMMAND ... [--json]
              create NAME --nodes A,B[,C] --disk DIRECTORY [--arbiter NODE[:DIRECTORY] | --no-arbiter]
                     [--mount DIRECTORY --on X,Y...] [--allow-root-disk] [--engine gluster]
                                            make a replicated volume, and mount it
              adopt NAME [--fix] [--mount DIRECTORY --on X,Y...]
                                            take over a volume that was made by hand, and diagnose it
              status [NAME] [--metrics]     show the bricks, the pending heals and the problems
              grow NAME --disk DIRECTORY [--nodes A,B[,C]] [--arbiter NODE[:DIRECTORY]] [--allow-root-disk]
                                            add disks, and spread the files over them
              grow NAME --arbiter NODE[:DIRECTORY]
                                            add a third vote to two copies
              grow NAME                     spread the files again, or follow the progress
              heal NAME                     heal now, and wait until nothing is pending
              heal NAME --overwrite NODE:BRICK [--allow-root-disk]
                                            fill a brick whose disk has been replaced
              secure                        restart with TLS the volumes that do not require it yet
              resolve NAME [PATH --keep NODE]
                                            compare the copies of diverged files, or choose one
              export NAME --on X,Y... --clients NETWORK,...
                                            serve the volume by NFS
              remove NAME [--destroy NAME]  unmount and forget the volume, or also delete all its files
            With DRBD, which mirrors a disk between two nodes and mounts it on one:
              create NAME --engine drbd --nodes A,B --disk DEVICE[,DEVICE] [--link ADDRESS,ADDRESS]
                     [--mount DIRECTORY [--address ADDRESS --clients NETWORK,...]] [--overwrite NODE:DEVICE,...]
              adopt NAME --engine drbd [--fix] [--keep NODE] [--mount DIRECTORY [--address ADDRESS --clients NETWORK,...]]
                                            check /etc/drbd.d/NAME.res, and take the resource over
              grow NAME                     use the space that was added to both disks
              heal NAME [--overwrite NODE:DEVICE]
                                            reconnect, or copy everything to one disk
              resolve NAME [--keep NODE [--force]]
                                            compare the copies, or give up the writes of one
              export NAME --address ADDRESS --clients NETWORK,...
            """;

    private static final Map<String, Subcommand> SUBCOMMANDS =
            Map.of(
                    "create",
                    CreateCommand::run,
                    "adopt",
                    AdoptCommand::run,
                    "status",
                    VolumeText::run,
                    "grow",
                    GrowCommand::run,
                    "heal",
                    HealCommands::heal,
                    "resolve",
                    HealCommands::resolve,
                    "secure",
                    SecureCommand::run,
                    "export",
                    ClientResources::export,
                    "remove",
                    RemoveCommand::run);

    private static final Map<String, Subcommand> DRBD_SUBCOMMANDS =
            Map.of(
                    "create", DrbdCreateCommand::run,
                    "adopt", DrbdAdoptCommand::run,
                    "grow", DrbdRepairCommands::grow,
                    "heal", DrbdRepairCommands::heal,
                    "resolve", DrbdRepairCommands::resolve,
                    "export", DrbdResources::export,
                    "remove", DrbdResources::remove);

    private final ServerClient peers;
    private final Tool pcs;

    /**
     * Creates the command.
     *
     * @param pcs the program that changes the cluster's configuration
     */
    public VolumeTool(ServerClient peers, Tool pcs) {
        this.peers = peers;
        this.pcs = pcs;
    }

    private interface Subcommand {
        int run(Session session) throws CommandFailure, IOException, InterruptedException;
    }

    /**
     * Prints the usage if the arguments ask for it, which needs no daemon, and returns whether they
     * do.
     */
    public static boolean printUsage(List<String> arguments, PrintStream out) {
        boolean asked = arguments.isEmpty() || arguments.contains("--help");
        if (asked) {
            out.print(USAGE);
        }
        return asked;
    }

    @Override
    public int run(ToolCall call) throws CommandFailure, InterruptedException {
        if (printUsage(call.arguments(), call.caller().out())) {
            return 0;
        }
        String name = call.arguments().getFirst();
        Subcommand subcommand = SUBCOMMANDS.get(name);
        if (subcommand == null) {
            throw CommandFailure.because(
                    "there is no command 'volume %s'".formatted(name),
                    "  " + Suggestions.advice(name, new TreeSet<>(SUBCOMMANDS.keySet())));
        }
        try {
            Session session = new Session(call, peers, pcs);
            return (session.concernsDrbd()
                            ? DRBD_SUBCOMMANDS.getOrDefault(name, subcommand)
                            : subcommand)
                    .run(session);
        } catch (IOException failed) {
            throw CommandFailure.because(String.valueOf(failed.getMessage()));
        }
    }
}
