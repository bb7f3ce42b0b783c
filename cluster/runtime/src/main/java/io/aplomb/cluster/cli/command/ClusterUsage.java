package io.aplomb.cluster.cli.command;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Names and descriptions of the cluster commands, for help and completion. Every start of the
 * program uses this class, so it must not load other cluster classes.
 */
public final class ClusterUsage {
    /** The pcs subcommands, which are also accepted without the {@code pcs} prefix. */
    private static final Map<String, String> PCS_SUBCOMMANDS =
            Map.ofEntries(
                    Map.entry("alert", "Alerts about cluster events and their recipients."),
                    Map.entry("constraint", "Location, ordering and colocation constraints."),
                    Map.entry("host", "Authenticates other machines before they join the cluster."),
                    Map.entry("node", "Nodes: standby, maintenance, attributes."),
                    Map.entry("property", "Properties of the cluster."),
                    Map.entry("quorum", "Votes and majorities."),
                    Map.entry("resource", "The resources that the cluster keeps running."),
                    Map.entry("stonith", "Fence devices, which isolate a lost node."),
                    Map.entry("tag", "Sets of resources under one name."),
                    Map.entry(
                            "ticket", "Grants and revokes the tickets that constraints require."));

    /** The programs that the table of commands describes. */
    private static final Set<String> NATIVE =
            Set.of("db", "volume", "mirror", "backup", "site", "secret", "top");

    private static final Map<String, String> PROGRAMS =
            Map.ofEntries(
                    Map.entry("pcs", "The cluster's commands, for scripts that call pcs."),
                    Map.entry("crm_mon", "Cluster status in the format of Pacemaker's crm_mon."),
                    Map.entry("crm_verify", "Checks a configuration for errors."),
                    Map.entry("crm_node", "Names and numbers of nodes."),
                    Map.entry("crm_attribute", "Attributes of nodes, and properties."),
                    Map.entry("crm_master", "The promotion score of a resource."),
                    Map.entry("attrd_updater", "Transient attributes of nodes."),
                    Map.entry("crm_resource", "Shows where resources are running."),
                    Map.entry("cibadmin", "The cluster information base."),
                    Map.entry("crm_diff", "Compares two configurations, or applies a patch."),
                    Map.entry("crmadmin", "The nodes, the leader, and whether a node responds."),
                    Map.entry("crm_standby", "Shows or changes the standby mode of a node."),
                    Map.entry("crm_ticket", "Shows, grants and revokes tickets."),
                    Map.entry("crm_failcount", "Shows or clears the fail count of a resource."),
                    Map.entry("stonith_admin", "Fences nodes and shows the fencing history."),
                    Map.entry("corosync-quorumtool", "Quorum and votes."),
                    Map.entry("corosync-cfgtool", "The links of this node."),
                    Map.entry("corosync-cmapctl", "The members, as keys and values."));

    private ClusterUsage() {}

    /** Returns the pcs subcommands. */
    public static Set<String> pcsSubcommands() {
        Set<String> names = new HashSet<>(PCS_SUBCOMMANDS.keySet());
        names.addAll(Set.of("cluster", "config", "status"));
        return names;
    }

    /** Returns the names of the standalone programs. */
    public static Set<String> programs() {
        Set<String> names = new HashSet<>(PROGRAMS.keySet());
        names.addAll(NATIVE);
        return names;
    }

    /** Returns the one-line description of a command that is not in the table of commands. */
    public static String description(String command) {
        return PCS_SUBCOMMANDS.getOrDefault(command, PROGRAMS.getOrDefault(command, ""));
    }

    /**
     * Returns whether a command is omitted from the command list, because it is meant for scripts
     * and agents.
     */
    public static boolean isHidden(String command) {
        return PROGRAMS.containsKey(command);
    }
}
