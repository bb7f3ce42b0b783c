package io.aplomb.sites.cli;

import io.aplomb.sites.model.SiteOption;
import java.io.PrintStream;
import java.util.List;

/** The usage message of {@code aplomb site}. */
public final class SiteUsage {

    private static final String COMMANDS =
            """
            Usage: aplomb site COMMAND ... [--json]
              link ADDRESS                  make this cluster the recovery site of the one at ADDRESS
              add database NAME [--nodes A,B] [--overwrite NODE:DIRECTORY] [--data-directory PATH]
              add directory NAME NODE[,NODE...]:DIRECTORY [--overwrite END]
              add file|secret|resource NAME
                                            make it follow the ticket; first at the active site, then at the other
              remove KIND NAME              undo that at this site; no data is deleted
              set OPTION=VALUE...           change the options of this site
              arbitrator ADDRESS|none [--lease SECONDS] [--automatic]
                                            make the ticket a lease from a machine in a third place
              status [--metrics]            show the ticket, each lag and any problem
              history                       list the events
              acknowledge                   end the report that both sites have accepted writes
              switchover --to SITE          move everything to that site, without loss
              failback                      move everything back to the main site, without loss
              failover [--force] [--confirm-off SITE] [--allow-incomplete]
                                            take over at this site; shows the loss first
              drill [--keep] [--end]        start the application on copies, and report RPO and RTO
              unlink                        remove all items, and forget the other site
            Options of set:""";

    private SiteUsage() {}

    /** Prints the message if the arguments ask for it, and returns whether they do. */
    public static boolean print(List<String> arguments, PrintStream out) {
        boolean asked = arguments.isEmpty() || arguments.contains("--help");
        if (asked) {
            COMMANDS.lines().forEach(out::println);
            for (SiteOption option : SiteOption.values()) {
                String usual =
                        option.defaultValue().isEmpty() ? "" : " (" + option.defaultValue() + ")";
                out.printf("  %-29s %s%s%n", option.label(), option.description(), usual);
            }
        }
        return asked;
    }
}
