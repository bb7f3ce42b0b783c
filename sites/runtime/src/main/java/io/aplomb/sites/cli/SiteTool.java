package io.aplomb.sites.cli;

import io.aplomb.cluster.cli.AdminCalls;
import io.aplomb.cluster.cli.Arguments;
import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.cluster.cli.ResourceSetup;
import io.aplomb.cluster.cli.Subcommands;
import io.aplomb.cluster.cli.Tool;
import io.aplomb.cluster.cli.ToolCall;
import io.aplomb.cluster.join.HostChannel;
import io.aplomb.sites.model.SiteOption;
import io.aplomb.sites.node.SiteAdmin;
import io.aplomb.sites.node.Sites;

/** The command {@code aplomb site}. Thread-safe. */
public final class SiteTool implements Tool {
    private static final Subcommands<SiteCall> COMMANDS =
            new Subcommands<SiteCall>("site")
                    .add(
                            "link ADDRESS",
                            "make this cluster the recovery site of the one at ADDRESS",
                            LinkCommands::link)
                    .add(
                            "add database NAME [--nodes A,B] [--overwrite NODE:DIRECTORY] [--data-directory PATH]\n[--program-directory PATH] [--configuration-file PATH]",
                            "",
                            ItemCommands::add)
                    .or("add directory NAME NODE[,NODE...]:DIRECTORY [--overwrite END]", "")
                    .or(
                            "add file|secret|resource NAME",
                            "make it follow the ticket; first at the active site, then at the other")
                    .add(
                            "remove KIND NAME",
                            "undo that at this site; no data is deleted",
                            ItemCommands::remove)
                    .add(
                            "set OPTION=VALUE...",
                            "change the options of this site",
                            LinkCommands::set)
                    .add(
                            "arbitrator ADDRESS|none [--lease SECONDS] [--automatic]",
                            "make the ticket a lease from a machine in a third place",
                            LinkCommands::arbitrator)
                    .add(
                            "status [--metrics]",
                            "show the ticket, each lag and any problem",
                            StatusCommands::status)
                    .add("history", "list the events", StatusCommands::history)
                    .add(
                            "acknowledge",
                            "end the report that both sites have accepted writes",
                            StatusCommands::acknowledge)
                    .add(
                            "switchover --to SITE",
                            "move everything to that site, without loss",
                            MoveCommands::switchover)
                    .add(
                            "failback",
                            "move everything back to the main site, without loss",
                            MoveCommands::failback)
                    .add(
                            "failover [--force] [--confirm-off SITE] [--allow-incomplete]",
                            "take over at this site; shows the loss first",
                            MoveCommands::failover)
                    .add(
                            "drill [--keep] [--end]",
                            "start the application on copies, and report RPO and RTO",
                            call -> new Drill(call).run())
                    .add(
                            "unlink",
                            "remove all items, and forget the other site",
                            LinkCommands::unlink)
                    .settings("Options of set:", SiteOption.values(), SiteOption::label);

    private final Enrolment enrolment;

    private final Sites sites;
    private final Tool pcs;

    /** The source of a connection to a machine that knows this one only by a token. */
    public interface Enrolment {

        /**
         * Proves the token that is configured, or that the user enters. The caller closes the
         * channel.
         */
        HostChannel authenticate(String address, ToolCall call) throws CommandFailure;
    }

    /**
     * Creates the command.
     *
     * @param pcs the program that changes the cluster's configuration
     */
    public SiteTool(Sites sites, Enrolment enrolment, Tool pcs) {
        this.sites = sites;
        this.pcs = pcs;
        this.enrolment = enrolment;
    }

    /** Returns the usage message. */
    public static String usage() {
        return COMMANDS.usage();
    }

    @Override
    public int run(ToolCall call) throws CommandFailure, InterruptedException {
        if (AdminCalls.isCall(call)) {
            return AdminCalls.serve(call, SiteAdmin.class, context(call, Arguments.NONE).admin());
        }
        return COMMANDS.run(call, arguments -> context(call, arguments));
    }

    private SiteCall context(ToolCall call, Arguments arguments) {
        return new SiteCall(new ResourceSetup(call, pcs), arguments, sites, enrolment);
    }
}
