package io.aplomb.cluster.cli.command;

import io.aplomb.cluster.cli.Tool;
import io.aplomb.cluster.cli.status.MonitorTool;
import io.aplomb.cluster.cli.status.TopTool;
import io.aplomb.cluster.pcs.AgentCatalog;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Registry of the cluster command-line programs, indexed by name. */
public final class Programs {
    /** The programs that read the CIB from the file named by {@code CIB_file}, if it is set. */
    private static final Set<String> READ_VARIABLE =
            Set.of("crm_mon", "crm_verify", "crm_attribute", "crm_resource", "cibadmin");

    private final Map<String, Tool> tools;

    private Programs(Map<String, Tool> tools) {
        this.tools = tools;
    }

    /** Returns the programs for the client process, where they can only work on files. */
    public static Programs withoutDaemon(AgentCatalog agents) {
        return of(Machines.none(), agents, InstantSource.system());
    }

    /** Returns all programs. @param machines executes the machine-level requests */
    public static Programs of(Machines machines, AgentCatalog agents, InstantSource clock) {
        Map<String, Tool> tools = new LinkedHashMap<>();
        TopTool top = new TopTool(clock);
        PcsTool pcs = new PcsTool(machines, agents, clock);
        tools.put(
                "pcs",
                call ->
                        call.words().equals(List.of("cluster", "unit"))
                                ? UnitFile.print(call)
                                : pcs.run(call));
        tools.put("crm_mon", new MonitorTool(clock, top));
        tools.put(
                "top",
                call -> {
                    if (call.words().contains("--help")) {
                        call.print("Usage: aplomb top\n" + ClusterUsage.about("top") + '\n');
                        return 0;
                    }
                    return top.run(call);
                });
        ResourceTool resources = new ResourceTool(clock);
        tools.put("crm_verify", new VerifyTool(clock));
        tools.put("crm_node", NodeTool::run);
        tools.put("crm_attribute", AttributeTools::attribute);
        tools.put("crm_master", AttributeTools::master);
        tools.put("attrd_updater", AttributeTools::updater);
        tools.put("crm_resource", resources::resource);
        tools.put("cibadmin", ResourceTool::query);
        tools.put("corosync-cfgtool", CorosyncTools::cfgtool);
        tools.put("corosync-cmapctl", CorosyncTools::cmapctl);
        return new Programs(tools);
    }

    /** Returns the names of all programs. */
    public static Set<String> names() {
        return ClusterUsage.programs();
    }

    /** Returns the program with the given name, which must be one of {@link #names}. */
    public Tool find(String name) {
        Tool tool = tools.get(name);
        if (tool == null) {
            throw new IllegalArgumentException("there is no program " + name);
        }
        return tool;
    }

    /** Returns the file that a command line works on instead of the running cluster. For pcs, the {@code -f} option is removed from the arguments. */
    public Optional<String> file(
            String program, List<String> words, Map<String, String> environment) {
        if (program.equals("pcs")) {
            return pcsFile(words);
        }
        boolean named =
                words.contains("-p")
                        || words.stream().anyMatch(word -> word.startsWith("--xml-"))
                        || words.stream().anyMatch(word -> word.matches("-[a-zA-Z]*[xX].*"));
        if (program.equals("crm_verify") && named) {
            return Optional.of("-");
        }
        return READ_VARIABLE.contains(program)
                ? Optional.ofNullable(environment.get("CIB_file"))
                : Optional.empty();
    }

    private static Optional<String> pcsFile(List<String> words) {
        for (int i = 0; i < words.size() && !words.get(i).equals("--"); i++) {
            String word = words.get(i);
            if (word.equals("-f") && i + 1 < words.size()) {
                words.remove(i);
                return Optional.of(words.remove(i));
            }
            if (word.startsWith("-f") && word.length() > 2) {
                words.remove(i);
                return Optional.of(word.substring(2));
            }
        }
        return Optional.empty();
    }

    /** Returns whether the output of a command line is independent of the cluster. */
    public static boolean needsNoCluster(String program, List<String> words) {
        if (!program.equals("pcs") && words.contains("--help")) {
            return true;
        }
        boolean ofMachines =
                words.size() > 1
                        && List.of("cluster", "host").contains(words.getFirst())
                        && !words.contains("help")
                        && !words.contains("--help");
        return program.equals("pcs")
                && (words.equals(List.of("cluster", "unit"))
                        || (!PcsTool.needsBase(words) && !ofMachines));
    }
}
