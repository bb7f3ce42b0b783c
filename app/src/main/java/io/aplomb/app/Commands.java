package io.aplomb.app;

import io.aplomb.balancer.service.cli.ProxyUsage;
import io.aplomb.base.command.Command;
import io.aplomb.base.command.CommandTable;
import io.aplomb.base.command.HelpText;
import io.aplomb.cluster.cli.command.ClusterUsage;
import io.aplomb.cluster.cli.simulate.SimulateUsage;
import io.aplomb.databases.cli.DatabaseTool;
import io.aplomb.monitoring.cli.MonUsage;
import io.aplomb.monitoring.cli.MoncmdRun;
import io.aplomb.platform.cli.Invocation;
import io.aplomb.sites.cli.SiteTool;
import io.aplomb.storage.backup.cli.BackupTool;
import io.aplomb.storage.mirror.cli.MirrorTool;
import io.aplomb.storage.volume.cli.VolumeTool;
import io.aplomb.vip.cli.VrrpUsage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The descriptions of the commands: those of the {@link CommandTable}, and those that imitate
 * another program.
 */
final class Commands {
    private Commands() {}

    /** Returns a command of the table, with its settings. */
    static Command syntax(String name) {
        return switch (name) {
            case "db" -> DatabaseTool.syntax();
            case "volume" -> VolumeTool.syntax();
            case "mirror" -> MirrorTool.syntax();
            case "backup" -> BackupTool.syntax();
            case "site" -> SiteTool.syntax();
            default -> CommandTable.get(name);
        };
    }

    /** Returns the help of a command or subcommand, with the options that select a platform. */
    static String help(Command command) {
        return command.help(targetOptions(command));
    }

    /** Returns the names of the options that {@link #help} lists. */
    static List<String> optionNames(Command command) {
        List<String> names = new ArrayList<>(command.optionNames());
        targetOptions(command).keySet().forEach(term -> names.add(term.split(" ", 2)[0]));
        return names;
    }

    private static Map<String, String> targetOptions(Command command) {
        String name = command.path().getFirst();
        return Invocation.supports(name) ? Invocation.help(name) : Map.of();
    }

    /** Returns the names of the options of a command that imitates another program. */
    static List<String> imitatedOptionNames(String name) {
        return switch (name) {
            case CommandLineProgram.PROXY -> ProxyUsage.optionNames();
            case CommandLineProgram.VRRP -> VrrpUsage.OPTIONS;
            case CommandLineProgram.MON -> MonUsage.optionNames();
            case CommandLineProgram.MONCMD -> List.of("--state");
            case CommandLineProgram.SIMULATE -> SimulateUsage.optionNames();
            case CommandLineProgram.STATUS -> List.of("--full");
            case CommandLineProgram.CACHE ->
                    List.of("-a", "-b", "-f", "-s", "-p", "-t", "-T", "-S", "-F", "-C", "--params");
            default -> List.of();
        };
    }

    /** Returns whether a command is meant for people, and not only for scripts or for Aplomb. */
    static boolean isListed(String name) {
        return CommandTable.has(name)
                ? !CommandTable.get(name).is(Command.Trait.HIDDEN)
                : !ClusterUsage.isHidden(name);
    }

    /** Returns a line with the summary of each command. */
    static String summaries(Collection<String> names) {
        Map<String, String> summaries = new LinkedHashMap<>();
        names.forEach(name -> summaries.put(name, summary(name)));
        return HelpText.rows(summaries);
    }

    static String summary(String name) {
        return switch (name) {
            case CommandLineProgram.PROXY ->
                    "The load balancer: takes the command line and the configuration of HAProxy.";
            case CommandLineProgram.VRRP ->
                    "The virtual IP: takes the command line and the configuration of keepalived.";
            case CommandLineProgram.MON ->
                    "The service monitor: takes the command line, the configuration and the scripts of Mon.";
            case CommandLineProgram.MONCMD -> MoncmdRun.ABOUT;
            case CommandLineProgram.SIMULATE -> SimulateUsage.ABOUT;
            default ->
                    CommandTable.has(name)
                            ? CommandTable.get(name).summary()
                            : ClusterUsage.description(name);
        };
    }
}
