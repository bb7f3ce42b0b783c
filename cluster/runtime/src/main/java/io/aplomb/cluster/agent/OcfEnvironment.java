package io.aplomb.cluster.agent;

import io.aplomb.cluster.watchdog.StopStep;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Builds the environment of agents (OCF Resource Agent API 1.1, section 3.4), plus the further
 * variables that Debian's agents read.
 *
 * <p>Agents inherit only {@code HOME}, {@code USER} and {@code LOGNAME} from this process. Every
 * process of a resource carries {@code APLOMB_RESOURCE} and the secret {@code APLOMB_MARK}, by
 * which {@link MarkedProcesses} finds it.
 */
final class OcfEnvironment {

    static final String EXIT_REASON_PREFIX = "ocf-exit-reason:";
    static final String STATE = "APLOMB_STATE";
    static final String RESOURCE = "APLOMB_RESOURCE";
    static final String MARK = "APLOMB_MARK";

    /**
     * Variable naming the file to which agents of the resource-agents package write their trace
     * when trace_ra is set.
     */
    static final String TRACE_FILE = "OCF_TRACE_FILE";

    private static final String PARAMETER = "OCF_RESKEY_";
    private static final String META = "CRM_meta_";
    private static final String CHECK_LEVEL = "OCF_CHECK_LEVEL";

    private OcfEnvironment() {}

    /** Returns the environment of every program run for a resource, regardless of agent class. */
    static Map<String, String> common(AgentPaths paths, String resource) {
        Map<String, String> environment = new TreeMap<>();
        for (String inherited : new String[] {"HOME", "USER", "LOGNAME"}) {
            String value = System.getenv(inherited);
            if (value != null) {
                environment.put(inherited, value);
            }
        }
        environment.put("PATH", paths.tools() + ":" + paths.searchPath());
        environment.put("SHELL", "/bin/sh");
        environment.put(STATE, paths.state().toString());
        environment.put(RESOURCE, resource);
        environment.put(MARK, ProcessMark.of(paths, resource));
        return environment;
    }

    /** Returns the environment entries that mark the processes of a resource. */
    static StopStep.Marked mark(AgentPaths paths, String resource) {
        return new StopStep.Marked(
                MARK + '=' + ProcessMark.of(paths, resource), RESOURCE + '=' + resource);
    }

    /** Returns the environment of an OCF agent. */
    static Map<String, String> of(AgentPaths paths, AgentCall call) {
        Map<String, String> environment = common(paths, call.resource());
        environment.put("OCF_ROOT", paths.ocfRoot().toString());
        environment.put("OCF_RA_VERSION_MAJOR", "1");
        environment.put("OCF_RA_VERSION_MINOR", "1");
        environment.put("OCF_EXIT_REASON_PREFIX", EXIT_REASON_PREFIX);
        environment.put("OCF_RESOURCE_INSTANCE", call.resource());
        environment.put("OCF_RESOURCE_TYPE", call.agent().type());
        String provider = call.agent().provider();
        if (provider != null) {
            environment.put("OCF_RESOURCE_PROVIDER", provider);
        }
        // No log destination is set, so agents log to standard error, which is kept with the
        // result.
        environment.put("HA_debug", "0");
        environment.put("HA_RSCTMP", paths.temporary().toString());
        // Otherwise the agents keep their own name for that directory. Debian's is /var/run, and
        // they refuse to create a directory, such as that of Apache's PID file, under another name.
        if (!paths.run().equals(Path.of("/run"))) {
            environment.put("HA_VARRUN", paths.run().toString());
        }
        environment.put("HA_SBIN_DIR", paths.tools().toString());
        environment.put("HA_cluster_type", "corosync");
        environment.put("HA_mcp", "true");
        environment.put("PCMK_cluster_type", "corosync");
        environment.put("PCMK_mcp", "true");
        environment.put("PCMK_service", "pacemaker-execd");
        environment.put("PCMK_debug", "no");
        call.parameters().forEach((name, value) -> environment.put(variable(name), value));
        return environment;
    }

    /**
     * Maps a parameter name to a variable name as Pacemaker does. OCF_CHECK_LEVEL and the trace
     * file are unchanged. All others get the prefix, and hyphens in meta attributes become
     * underscores.
     */
    private static String variable(String parameter) {
        if (parameter.equals(CHECK_LEVEL) || parameter.equals(TRACE_FILE)) {
            return parameter;
        }
        return PARAMETER
                + (parameter.toLowerCase(Locale.ROOT).startsWith(META.toLowerCase(Locale.ROOT))
                        ? parameter.replace('-', '_')
                        : parameter);
    }
}
