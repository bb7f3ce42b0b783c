package io.aplomb.databases.cli;

import io.aplomb.databases.model.Option;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;

/** The usage message of {@code aplomb db}. */
public final class DatabaseUsage {
    private static final String COMMANDS =
            """
            Usage: aplomb db COMMAND ... [--json]

              setup NAME --engine ENGINE --nodes A,B... [--primary A] [--overwrite B:DIRECTORY,...] [--replace] [OPTION...]
                                            turn installed servers into a replicated set
              adopt NAME --engine ENGINE --nodes A,B... [OPTION...]
                                            take over servers that already replicate
              status [NAME]                 show roles, positions and lag
              explain NAME                  say what would happen in a failure, or what is awaited
              history NAME                  list the failovers and other events
              switchover NAME NODE [--drain SECONDS] [--cut]
                                            move the primary there, after its transactions have ended
              failover NAME [NODE] [--force] [--confirm NODE]
                                            end an election that is waiting, even with a loss
              create NAME DATABASE --password-secret SECRET
                                            add a database, and a user of that name that owns it
              add NAME NODE [--overwrite NODE:DIRECTORY]
                                            add a replica
              rejoin NAME NODE              attach a replica now
              clone NAME NODE [--overwrite NODE:DIRECTORY]
                                            replace a replica's data by a new copy
              restart NAME [NODE]           restart the replicas, switch over, restart the former primary
              pause NAME, resume NAME       suspend and resume all automatic actions
              set NAME OPTION=VALUE...      change an option that is marked with *
              set NAME NODE [promote=never|yes] [acknowledge=never|yes] [reads=no|yes] [priority=N]

            Options of setup and adopt:""";

    private DatabaseUsage() {}

    /**
     * Prints the message if the arguments ask for it, which needs no daemon, and returns whether
     * they do.
     */
    public static boolean print(List<String> arguments, PrintStream out) {
        boolean asked = arguments.isEmpty() || arguments.contains("--help");
        if (asked) {
            lines().forEach(out::println);
        }
        return asked;
    }

    private static List<String> lines() {
        List<String> lines = new ArrayList<>(COMMANDS.lines().toList());
        for (Option option : Option.values()) {
            String usual =
                    option.defaultValue().isEmpty() ? "" : " (" + option.defaultValue() + ")";
            String name = "--" + option.label() + (option.isChangeable() ? " *" : "");
            lines.add("  %-29s %s%s".formatted(name, option.description(), usual));
        }
        return lines;
    }
}
