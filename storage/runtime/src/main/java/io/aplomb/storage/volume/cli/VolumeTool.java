package io.aplomb.storage.volume.cli;

import io.aplomb.cluster.cli.AdminCalls;
import io.aplomb.cluster.cli.Arguments;
import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.cluster.cli.ResourceSetup;
import io.aplomb.cluster.cli.Subcommands;
import io.aplomb.cluster.cli.Tool;
import io.aplomb.cluster.cli.ToolCall;
import io.aplomb.storage.drbd.node.DrbdStore;
import io.aplomb.storage.volume.VolumeEngine;
import io.aplomb.storage.volume.node.ServerClient;
import io.aplomb.storage.volume.node.VolumeAdmin;
import io.aplomb.storage.volume.node.VolumeStore;
import java.util.Collections;
import java.util.List;

/** The command {@code aplomb volume}. Thread-safe. */
public final class VolumeTool implements Tool {
    private static final Subcommands<VolumeCall> GLUSTER =
            new Subcommands<VolumeCall>("volume")
                    .add(
                            "create NAME --nodes A,B[,C] --disk DIRECTORY [--arbiter NODE[:DIRECTORY] | --no-arbiter]\n[--mount DIRECTORY --on X,Y...] [--allow-root-disk] [--engine gluster]",
                            "make a replicated volume, and mount it",
                            CreateCommand::run)
                    .add(
                            "adopt NAME [--fix] [--mount DIRECTORY --on X,Y...] [--engine gluster]",
                            "take over a volume that was made by hand, and diagnose it",
                            AdoptCommand::run)
                    .add(
                            "status [NAME] [--metrics]",
                            "show the bricks, the pending heals and the problems",
                            VolumeText::run)
                    .add(
                            "grow NAME --disk DIRECTORY [--nodes A,B[,C]] [--arbiter NODE[:DIRECTORY]] [--allow-root-disk]",
                            "add disks, and spread the files over them",
                            GrowCommand::run)
                    .or("grow NAME --arbiter NODE[:DIRECTORY]", "add a third vote to two copies")
                    .or("grow NAME", "spread the files again, or follow the progress")
                    .add(
                            "heal NAME",
                            "heal now, and wait until nothing is pending",
                            HealCommands::heal)
                    .or(
                            "heal NAME --overwrite NODE:BRICK [--allow-root-disk]",
                            "fill a brick whose disk has been replaced")
                    .add(
                            "secure",
                            "restart with TLS the volumes that do not require it yet",
                            SecureCommand::run)
                    .add(
                            "resolve NAME [PATH] [--keep NODE]",
                            "compare the copies of diverged files, or choose one",
                            HealCommands::resolve)
                    .add(
                            "export NAME --on X,Y... --clients NETWORK,...",
                            "serve the volume by NFS",
                            ClientResources::export)
                    .add(
                            "remove NAME [--destroy NAME] [--force]",
                            "unmount and forget the volume, or also delete all its files",
                            RemoveCommand::run);

    private static final Subcommands<VolumeCall> DRBD =
            new Subcommands<VolumeCall>("volume")
                    .add(
                            "create NAME --engine drbd --nodes A,B --disk DEVICE[,DEVICE] [--link ADDRESS,ADDRESS]\n[--mount DIRECTORY [--address ADDRESS --clients NETWORK,...]] [--overwrite NODE:DEVICE,...]",
                            "",
                            DrbdCreateCommand::run)
                    .add(
                            "adopt NAME --engine drbd [--fix] [--keep NODE] [--mount DIRECTORY [--address ADDRESS --clients NETWORK,...]]",
                            "check /etc/drbd.d/NAME.res, and take the resource over",
                            DrbdAdoptCommand::run)
                    .add(
                            "grow NAME",
                            "use the space that was added to both disks",
                            DrbdRepairCommands::grow)
                    .add(
                            "heal NAME [--overwrite NODE:DEVICE]",
                            "reconnect, or copy everything to one disk",
                            DrbdRepairCommands::heal)
                    .add(
                            "resolve NAME [--keep NODE [--force]]",
                            "compare the copies, or give up the writes of one",
                            DrbdRepairCommands::resolve)
                    .add(
                            "export NAME --address ADDRESS --clients NETWORK,...",
                            "",
                            DrbdResources::export)
                    .add("remove NAME [--destroy NAME]", "", DrbdResources::remove);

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

    /** Returns the usage message. */
    public static String usage() {
        return GLUSTER.usage()
                + "\nWith DRBD, which mirrors a disk between two nodes and mounts it on one:\n"
                + DRBD.rows();
    }

    @Override
    public int run(ToolCall call) throws CommandFailure, InterruptedException {
        if (Subcommands.asksForUsage(call.arguments())) {
            call.print(usage());
            return 0;
        }
        if (AdminCalls.isCall(call)) {
            return AdminCalls.serve(
                    call, VolumeAdmin.class, new LocalVolumeAdmin(context(call, Arguments.NONE)));
        }
        return (concernsDrbd(call) ? DRBD : GLUSTER)
                .run(call, arguments -> context(call, arguments));
    }

    private VolumeCall context(ToolCall call, Arguments arguments)
            throws CommandFailure, InterruptedException {
        call.cluster().committedState(); // lets this node catch up
        return new VolumeCall(
                new ResourceSetup(call, pcs),
                arguments,
                peers,
                new VolumeStore(call.cluster().node()));
    }

    /** Returns whether the arguments ask for DRBD, or name a volume of that engine. */
    private static boolean concernsDrbd(ToolCall call) throws CommandFailure, InterruptedException {
        List<String> line = call.arguments();
        if (!DRBD.has(line.getFirst())) {
            return false;
        }
        call.cluster().committedState(); // lets this node catch up
        String engine = VolumeEngine.DRBD.label();
        return line.contains("--engine=" + engine)
                || Collections.indexOfSubList(line, List.of("--engine", engine)) >= 0
                || line.stream()
                        .skip(1)
                        .filter(each -> !each.startsWith("-"))
                        .findFirst()
                        .flatMap(new DrbdStore(call.cluster().node())::find)
                        .isPresent();
    }
}
