package io.aplomb.cluster.agent;

import io.aplomb.cluster.controller.AgentName;
import java.nio.file.Path;
import java.util.Map;

/**
 * Warms up the failover path by adding and removing an address on the loopback interface and
 * running a program. This keeps class loading and the linking of system calls (hundreds of
 * milliseconds) out of the first real failover.
 */
final class AgentWarmup {

    private static final AgentName ADDRESS = new AgentName("aplomb", null, "IPaddr2");

    /** Parameters with an otherwise unused loopback address. */
    private static final Map<String, String> PARAMETERS =
            Map.of("ip", "127.187.0.1", "nic", "lo", "cidr_netmask", "32", "arp_count", "1");

    private static final long TIMEOUT_MS = 5_000;

    private AgentWarmup() {}

    /** Runs the warm-up synchronously. Steps that lack the necessary privileges fail harmlessly. */
    static void run(Agents agents) {
        AgentPaths paths = agents.paths();
        Agent agent = agents.of(ADDRESS);
        for (String operation : new String[] {"start", "monitor", "stop"}) {
            AgentCall call = new AgentCall("", ADDRESS, operation, TIMEOUT_MS, PARAMETERS);
            try {
                agent.perform(call, new Interruption());
            } catch (InterruptedException ended) {
                Thread.currentThread().interrupt();
                return;
            }
            agent.emergencyStopPlan(call);
        }
        ProgramRun.runAsAgent(
                ProgramAgent.command(Path.of("/bin/true"), OcfEnvironment.common(paths, "")),
                new Interruption());
        MarkedProcesses.of(paths, "");
    }
}
