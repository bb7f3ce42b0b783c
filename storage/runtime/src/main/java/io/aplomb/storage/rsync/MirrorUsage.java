package io.aplomb.storage.rsync;

import io.aplomb.storage.mirror.MirrorOption;
import java.io.PrintStream;
import java.util.List;

/** The usage message of {@code aplomb mirror}. */
public final class MirrorUsage {

    private static final String COMMANDS =
            """
            Usage: aplomb mirror COMMAND ... [--json]
              create NAME SOURCE TARGET [--overwrite TARGET] [OPTION...]
                                            copy a directory continuously; each is NODE[,NODE...]:DIRECTORY
              status [NAME] [--metrics]     show the direction, the lag and any problem
              history NAME                  list the events
              kept NAME [TEXT]              list the files that were deleted, overwritten or set aside
              verify NAME                   compare all contents now, and repair the copy
              resume NAME [--allow-deletions N]
                                            go on after a mass deletion
              switchover NAME --to NODE [--timeout SECONDS]
                                            make the source read-only, copy the rest, reverse the direction
              failover NAME --to NODE [--force]
                                            reverse the direction without the source; shows the loss first
              mark NAME END [--overwrite END]
                                            accept a directory whose disk was replaced
              set NAME OPTION=VALUE...      change an option
              remove NAME                   stop copying; no file is deleted
            Options of create:""";

    private MirrorUsage() {}

    /** Prints the message if the arguments ask for it, and returns whether they do. */
    public static boolean print(List<String> arguments, PrintStream out) {
        boolean asked = arguments.isEmpty() || arguments.contains("--help");
        if (asked) {
            COMMANDS.lines().forEach(out::println);
            for (MirrorOption option : MirrorOption.values()) {
                String usual =
                        option.defaultValue().isEmpty() ? "" : " (" + option.defaultValue() + ")";
                out.printf("  %-29s %s%s%n", "--" + option.label(), option.description(), usual);
            }
        }
        return asked;
    }
}
