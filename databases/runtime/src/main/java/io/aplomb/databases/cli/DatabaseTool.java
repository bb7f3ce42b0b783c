package io.aplomb.databases.cli;

import io.aplomb.api.admin.ReplicaSetSpec;
import io.aplomb.cluster.cli.AdminCalls;
import io.aplomb.cluster.cli.Arguments;
import io.aplomb.cluster.cli.CommandCall;
import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.cluster.cli.ResourceSetup;
import io.aplomb.cluster.cli.Subcommands;
import io.aplomb.cluster.cli.Tool;
import io.aplomb.cluster.cli.ToolCall;
import io.aplomb.databases.admin.DatabaseAdmin;
import io.aplomb.databases.model.Option;
import io.aplomb.databases.node.MemberClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The command {@code aplomb db}. Thread-safe. */
public final class DatabaseTool implements Tool {
    private static final Subcommands<DatabaseCall> COMMANDS =
            new Subcommands<DatabaseCall>("db")
                    .add(
                            "setup NAME --engine ENGINE --nodes A,B... [--primary A] [--overwrite B:DIRECTORY,...] [--replace] [OPTION...]",
                            "turn installed servers into a replicated set",
                            SetupCommands::setup)
                    .add(
                            "adopt NAME --engine ENGINE --nodes A,B... [--primary A] [--replace] [OPTION...]",
                            "take over servers that already replicate",
                            SetupCommands::adopt)
                    .add("status [NAME]", "show roles, positions and lag", StatusCommands::status)
                    .add(
                            "explain NAME",
                            "say what would happen in a failure, or what is awaited",
                            StatusCommands::explain)
                    .add(
                            "history NAME",
                            "list the failovers and other events",
                            StatusCommands::history)
                    .add(
                            "switchover NAME [NODE] [--drain SECONDS] [--cut]",
                            "move the primary there, after its transactions have ended",
                            RoleCommands::switchover)
                    .add(
                            "failover NAME [NODE] [--force] [--confirm NODE]",
                            "end an election that is waiting, even with a loss",
                            RoleCommands::failover)
                    .add(
                            "create NAME DATABASE --password-secret SECRET",
                            "add a database, and a user of that name that owns it",
                            SetupCommands::create)
                    .add(
                            "add NAME NODE [--overwrite NODE:DIRECTORY]",
                            "add a replica",
                            SetupCommands::add)
                    .add("rejoin NAME NODE", "attach a replica now", MemberCommands::rejoin)
                    .add(
                            "clone NAME NODE [--overwrite NODE:DIRECTORY]",
                            "replace a replica's data by a new copy",
                            MemberCommands::cloneData)
                    .add(
                            "restart NAME [NODE]",
                            "restart the replicas, switch over, restart the former primary",
                            MemberCommands::restart)
                    .add(
                            "upgrade NAME VERSION [--check] [--cut] [--program-directory PATH]",
                            "upgrade PostgreSQL to a major version; --check upgrades only a copy",
                            UpgradeCommand::run)
                    .or(
                            "upgrade NAME --confirm",
                            "delete the data of the version that is not in use")
                    .or(
                            "upgrade NAME --rollback [--force]",
                            "return to the former version, without the writes since the upgrade")
                    .add(
                            "pause NAME",
                            "suspend all automatic actions",
                            call -> SettingCommands.pause(call, true))
                    .add("resume NAME", "resume them", call -> SettingCommands.pause(call, false))
                    .add(
                            "set NAME OPTION=VALUE...",
                            "change an option that is marked with *",
                            SettingCommands::set)
                    .or(
                            "set NAME NODE [promote=never|yes] [acknowledge=never|yes] [reads=no|yes] [priority=N]",
                            "change the part that a member may play")
                    .settings(
                            "Options of setup and adopt:",
                            Option.values(),
                            each -> "--" + each.label() + (each.isChangeable() ? " *" : ""));

    private final MemberClient peers;
    private final Tool pcs;
    private final Path state;
    private final SetBackups backups;

    /** The part of an upgrade that the backups carry out. */
    public interface SetBackups {
        /**
         * Gives each job of a set a verified backup that the log of its present primary continues.
         */
        void renew(CommandCall call, String set)
                throws CommandFailure, IOException, InterruptedException;
    }

    /**
     * Creates the command.
     *
     * @param pcs the program that changes the cluster's configuration
     * @param state the state directory, which has the key for secrets
     */
    public DatabaseTool(MemberClient peers, Tool pcs, Path state, SetBackups backups) {
        this.peers = peers;
        this.pcs = pcs;
        this.state = state;
        this.backups = backups;
    }

    /** Returns the usage message. */
    public static String usage() {
        return COMMANDS.usage();
    }

    @Override
    public int run(ToolCall call) throws CommandFailure, InterruptedException {
        if (AdminCalls.isCall(call)) {
            return AdminCalls.serve(
                    call, DatabaseAdmin.class, context(call, Arguments.NONE).admin());
        }
        return COMMANDS.run(call, arguments -> context(call, arguments));
    }

    /**
     * Sets up a set on restored data for another command, and prints its status in that command's
     * format.
     */
    public void restore(CommandCall command, ReplicaSetSpec spec)
            throws CommandFailure, IOException, InterruptedException {
        DatabaseCall call = context(command.tool(), command.arguments());
        call.accept(call.admin().replace(spec, List.of()));
        call.admin().resetUsedPasswords(spec.name());
        call.finish(call.store(spec.name()));
    }

    private DatabaseCall context(ToolCall call, Arguments arguments) {
        return new DatabaseCall(new ResourceSetup(call, pcs), arguments, peers, state, backups);
    }
}
