package io.aplomb.sites.cli;

import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.cluster.cli.ResourceSetup;
import io.aplomb.cluster.cli.Subcommands;
import io.aplomb.cluster.cli.Tool;
import io.aplomb.cluster.cli.ToolCall;
import io.aplomb.cluster.join.EnrolChannel;
import io.aplomb.databases.cli.StandbySetup;
import io.aplomb.sites.node.Sites;
import java.io.IOException;

/** The command {@code aplomb site}. Thread-safe. */
public final class SiteTool implements Tool {

    private final Sites sites;
    private final Tool pcs;
    private final Subcommands subcommands = new Subcommands("site");

    /** The source of a connection to a machine that knows this one only by a token. */
    public interface Enrolment {

        /**
         * Proves the token that is configured, or that the user enters. The caller closes the
         * channel.
         */
        EnrolChannel authenticate(String address, ToolCall call) throws CommandFailure;
    }

    private interface Body {
        int run(SiteCall call) throws CommandFailure, IOException, InterruptedException;
    }

    /**
     * Creates the command.
     *
     * @param pcs the program that changes the cluster's configuration
     */
    public SiteTool(Sites sites, Enrolment enrolment, Tool pcs) {
        this.sites = sites;
        this.pcs = pcs;
        add("link ADDRESS", it -> LinkCommands.link(it, enrolment));
        add(
                "arbitrator ADDRESS [--lease SECONDS] [--automatic]",
                it -> LinkCommands.arbitrator(it, enrolment));
        add("set OPTION=VALUE...", LinkCommands::set);
        add("unlink", LinkCommands::unlink);
        add("add KIND NAME [END] " + StandbySetup.SYNOPSIS, it -> new ItemCommands(it).add());
        add("remove KIND NAME", it -> new ItemCommands(it).remove());
        add("status [--metrics]", StatusCommands::status);
        add("history", StatusCommands::history);
        add("acknowledge", StatusCommands::acknowledge);
        add("switchover [--to SITE]", MoveCommands::switchover);
        add("failback", MoveCommands::failback);
        add("failover [--force] [--confirm-off SITE] [--allow-incomplete]", MoveCommands::failover);
        add("drill [--keep] [--end]", it -> new Drill(it).run());
    }

    private void add(String synopsis, Body body) {
        var _ =
                subcommands.add(
                        synopsis,
                        (call, arguments) ->
                                body.run(
                                        new SiteCall(
                                                call,
                                                arguments,
                                                sites,
                                                new ResourceSetup(call, pcs))));
    }

    @Override
    public int run(ToolCall call) throws CommandFailure, InterruptedException {
        return SiteUsage.print(call.arguments(), call.caller().out()) ? 0 : subcommands.run(call);
    }
}
